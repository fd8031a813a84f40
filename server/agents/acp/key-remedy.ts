import type { AcpAgent } from "../../../generated/gateway/types.ts";

/** Names of variables that hold a key. */
const KEY_VARIABLE_NAME = /KEY|TOKEN/i;

/** Facts about an agent whose key is missing or rejected. */
export interface KeyProblem {
  /** Whether the agent has reported that it has neither a key nor a sign-in. */
  readonly isSignedOut: boolean;
  /** False if the agent is known to have no sign-in that the gateway supports. */
  readonly canSignIn: boolean;
  /** Whether the session uses a key or sign-in of its creator. */
  readonly isPersonal?: boolean | undefined;
  /** Methods to suggest for `authMethod`. */
  readonly offered: readonly string[];
}

/** Describes why an agent cannot use its provider, and what to do. */
export function keyRemedy(entry: AcpAgent, { isSignedOut, canSignIn, isPersonal, offered }: KeyProblem, environment = process.env): string {
  const named = (names: readonly string[] = []) => names.filter((name) => KEY_VARIABLE_NAME.test(name));
  const unset = named(entry.passEnv).filter((name) => !environment[name]);
  const sources = [
    ...named(entry.credentials).map((name) => `the credential ${name}`),
    ...named(entry.passEnv).flatMap((name) => (unset.includes(name) ? [] : [`the gateway's variable ${name}`])),
    ...named(Object.keys(entry.env ?? {})).map((name) => `${name} in its catalogue entry`),
  ];
  const signIn = canSignIn ? "sign in with `diminuendo agents sign-in --personal`" : "sign in with the agent's own program";
  const methods = offered.length === 0 ? "" : ` It may need authMethod in its catalogue entry. It offers: ${offered.join(", ")}.`;
  if (isPersonal) {
    return `The agent's key or sign-in is missing or rejected. Replace yours with \`diminuendo credentials set --personal\`, or ${signIn}.${methods}`;
  }
  if (sources.length > 0) {
    const cause = isSignedOut || offered.length > 0 ? "The agent is not signed in." : "The agent's provider rejects its key.";
    return `${cause} Check ${sources.join(" and ")}, or ${signIn}.${methods}`;
  }
  const cause = isSignedOut ? "The agent has no key and is not signed in." : "The agent's key or sign-in is missing or rejected.";
  const pass = unset.length > 0 ? `Set the gateway's variable ${unset.join(" or ")}` : "Pass a key with credentials or passEnv";
  return `${cause} ${pass}, or ${signIn}.${methods}`;
}
