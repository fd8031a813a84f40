import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { recordedTrust } from "../../agents/user-setup/recorded-trust.ts";

/** `denied`: the gateway's user has marked the folder as untrusted in the agent, which no acceptance overrides. */
export type Consent = "given" | "missing" | "denied";

/** The user's agreement that pull requests at a remote of their folder use their own login. */
export interface OwnLogin {
  /** Web address that the gateway has derived from the remote. The agreement holds only while it derives the same. */
  readonly remote: string;
  /** Web address that the user has confirmed, and that receives the token. */
  readonly location: string;
  /** Account of `gh` that the user has chosen in place of the active one. */
  readonly account?: string;
}

/** A repository, with the facts that decide on consent. See `Remote`. */
export interface Folder {
  readonly location: string;
  readonly isOwn?: boolean;
  readonly isTrusted?: boolean;
  readonly hasPredecessor?: boolean;
  readonly ownLogin?: OwnLogin | null;
}

/** An entry that may run any known agent. */
const ANY_AGENT: AgentConfig = { runtime: "acp", command: "" };

/** Returns whether an agent may use the settings in the own branches of a repository. */
export async function consentFor(
  { location, isOwn, isTrusted = true, hasPredecessor }: Folder,
  entry: AgentConfig | undefined,
): Promise<Consent> {
  const recorded = isOwn && entry !== undefined ? await recordedTrust(entry, location) : [];
  if (recorded.includes(false)) return "denied";
  return isTrusted || (!hasPredecessor && recorded.includes(true)) ? "given" : "missing";
}

/** Whether git may use the settings and hooks in the `.git` of a folder. The trust that any agent has recorded counts. */
export async function hasConsent({ location, isOwn, isTrusted = true, hasPredecessor }: Folder): Promise<boolean> {
  return isTrusted || (isOwn === true && !hasPredecessor && (await recordedTrust(ANY_AGENT, location)).includes(true));
}
