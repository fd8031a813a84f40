import type { Change } from "./change.ts";
import type { ProtocolChanges } from "./classify.ts";

/** Formats the comparison as JSON. */
export function asJson(ref: string, commit: string, protocols: readonly ProtocolChanges[], missingSteps: readonly string[]): string {
  return JSON.stringify({ ref, commit, ok: missingSteps.length === 0, missingSteps, protocols }, null, 2);
}

/** Formats the comparison as text, breaking changes first. */
export function asText(ref: string, protocols: readonly ProtocolChanges[], missingSteps: readonly string[]): string {
  const changed = protocols.filter(({ changes }) => changes.length > 0);
  if (changed.length === 0) return `The spec has not changed since ${ref}.`;
  return [...changed.map(sectionOf), verdict(ref, protocols, missingSteps)].join("\n\n");
}

function sectionOf(protocol: ProtocolChanges): string {
  const breaking = protocol.changes.filter((change) => change.breaking);
  const additive = protocol.changes.filter((change) => !change.breaking);
  const title = `${protocol.protocol} (version ${versions(protocol)}): ${breaking.length} breaking, ${additive.length} additive`;
  return [title, ...breaking.map(changeLine), ...additive.map(changeLine)].join("\n");
}

function versions({ versionBefore, versionAfter }: ProtocolChanges): string {
  if (versionBefore === versionAfter) return String(versionAfter);
  return `${versionBefore ?? "none"} → ${versionAfter ?? "none"}`;
}

function changeLine({ kind, path, before, after, breaking, reason }: Change): string {
  return `  ${breaking ? "BREAKING" : "additive"}  ${kind}  ${path}: ${difference(before, after)}\n            ${reason}`;
}

function difference(before: unknown, after: unknown): string {
  if (before === undefined) return `now ${words(after)}`;
  return after === undefined ? `was ${words(before)}` : `${words(before)} → ${words(after)}`;
}

function words(value: unknown): string {
  if (typeof value === "string") return value;
  return value === undefined ? "nothing" : JSON.stringify(value);
}

function verdict(ref: string, protocols: readonly ProtocolChanges[], missingSteps: readonly string[]): string {
  if (missingSteps.length > 0) {
    const names = missingSteps.map((name) => `\`${name}\``).join(", ");
    return `Clients written for ${ref} break. Revert the changes, or add upgrade steps under "Unreleased" in CHANGELOG.md that name: ${names}`;
  }
  return protocols.some(({ changes }) => changes.some(({ breaking }) => breaking))
    ? "CHANGELOG.md has an upgrade step for each breaking change."
    : `Clients written for ${ref} continue to work.`;
}
