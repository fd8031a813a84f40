import type { AgentAccount } from "#sdk";

/** Describes the sign-in state of an agent. Pure. */
export function accountText({ signedIn, method, email, organization }: AgentAccount): string {
  if (!signedIn) return "Not signed in";
  const details = [method, organization].filter((text) => text !== undefined);
  return `Signed in${email === undefined ? "" : ` as ${email}`}${details.length === 0 ? "" : ` (${details.join(", ")})`}`;
}
