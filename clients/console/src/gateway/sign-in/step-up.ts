import { signal } from "@preact/signals";
import { GatewayError } from "#sdk";

/** A sign-in that actions wait for. */
export interface StepUp {
  /** Called when the person has signed in, or does not want to. */
  readonly onEnd: (isSignedIn: boolean) => void;
}

/** Null if no action waits for a sign-in. */
export const stepUp = signal<StepUp | null>(null);

/** The person did not sign in, so the action was not done. */
export class NotSignedInError extends Error {
  override readonly name = "NotSignedInError";
}

let asking: Promise<boolean> | null = null;

/** Runs an action. If the gateway requires a recent sign-in for it, asks for one over the page, and runs the action again. */
export async function withRecentSignIn<Result>(action: () => Promise<Result>): Promise<Result> {
  for (;;) {
    try {
      return await action();
    } catch (error) {
      if (!(error instanceof GatewayError) || error.code !== "STEP_UP_REQUIRED") throw error;
      asking ??= ask();
      if (!(await asking)) throw new NotSignedInError(error.message);
    }
  }
}

async function ask(): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  stepUp.value = { onEnd: resolve };
  const isSignedIn = await promise;
  stepUp.value = null;
  asking = null;
  return isSignedIn;
}
