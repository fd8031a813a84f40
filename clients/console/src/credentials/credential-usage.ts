import type { Credential } from "#sdk";
import { credentialsText as text } from "../texts/credentials.ts";
import { clockTime } from "../texts/format.ts";

/** Describes which agents use a credential, and when they last did. */
export function usageOf({ usedBy, lastUsedAt }: Credential): string[] {
  const users = usedBy.map((path) => path.replace(/^agents\//, ""));
  return [
    users.length === 0 ? text.unused : text.usedBy(users.join(", ")),
    lastUsedAt === undefined ? text.neverUsed : text.usedAt(clockTime(Date.parse(lastUsedAt))),
  ];
}
