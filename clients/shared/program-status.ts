import type { AgentProgram } from "#sdk";

/** Describes which version of a program agents start, and its installation unless that has succeeded. */
export function programStatus({ usesOwnCommand, installedVersion, installation }: AgentProgram): string {
  if (usesOwnCommand) return "Your own installation in the gateway's PATH is used.";
  const installed = installedVersion === undefined ? [] : [`Version ${installedVersion} is installed.`];
  const unfinished = installation === undefined || installation.state === "complete" ? [] : [installation.message];
  return [...installed, ...unfinished].join(" ") || "It is installed at its first start.";
}
