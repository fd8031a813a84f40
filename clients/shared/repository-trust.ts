import type { Repository, TrustRequest } from "#sdk";

type Trust = Pick<Repository, "isTrusted" | "acceptedVersions">;

/** Whether a repository has the consent that a request asks for. Pure. */
export function isAccepted({ acceptance }: TrustRequest, { isTrusted = true, acceptedVersions = [] }: Trust): boolean {
  return (isTrusted || !acceptance.isTrusted) && (acceptance.acceptedVersions ?? []).every((version) => acceptedVersions.includes(version));
}

/** Describes the consent that a repository has. Pure. */
export function trustStateText({ isTrusted = true, acceptedVersions = [] }: Trust): string {
  const state = isTrusted
    ? "Trusted: agents use its hooks, MCP servers and similar settings."
    : "Not trusted: agents work without its hooks, MCP servers and similar settings, unless they trust its folder themselves.";
  return acceptedVersions.length === 0 ? state : `${state} Versions of pull requests have been accepted.`;
}
