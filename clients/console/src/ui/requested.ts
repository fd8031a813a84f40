import { GatewayError } from "#sdk";
import { withRecentSignIn } from "../gateway/step-up.ts";

/** Makes a change, after a new sign-in if it requires one. @throws Error with a message for the person, which names the field */
export async function requested<Result>(change: () => Promise<Result>): Promise<Result> {
  try {
    return await withRecentSignIn(change);
  } catch (error) {
    throw new Error(reasonOf(error), { cause: error });
  }
}

/** Returns the reason for which the gateway rejected a change, with the message about the field if there is one. */
export function reasonOf(error: unknown): string {
  const [detail] = error instanceof GatewayError ? error.details : [];
  if (detail === undefined) return (error as Error).message;
  // Items of lists have no name of their own.
  const field = detail.path.split("/").findLast((name) => !/^\d*$/.test(name)) ?? "";
  return `${field} ${detail.message}`;
}
