import type { Isolation } from "./isolation.ts";

/** Returns the remedy for a program that a sandbox lacks, although the gateway's machine may have it. Pure. */
export function missingProgramAdvice({ launcher }: Pick<Isolation, "launcher">): string {
  const remedy = launcher.kind === "bubblewrap" ? "add its folder to" : "install it in the image, or add its folder to";
  return `If the sandbox hides a program, the operator can ${remedy} SANDBOX_READ, or to sandbox.read if the agent's entry has that.`;
}

/** A sandbox does not have a program. The message is the remedy. */
export class MissingProgramError extends Error {
  override readonly name = "MissingProgramError";
  readonly code = "ENOENT";

  constructor(isolation: Pick<Isolation, "launcher">) {
    super(missingProgramAdvice(isolation));
  }
}
