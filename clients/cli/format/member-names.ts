import type { RestClient } from "#sdk";
import { oneLine } from "../style.ts";

/** Returns the text that stands for a user ID in the output. */
export type NameOf = (userId: string) => string;

const PAGE = 200;
const MAX_LENGTH = 256;

/**
 * Looks people up for display: by confirmed email address, which commands accept, or by name if they have left or the caller may not list members.
 * A failed lookup leaves the ID, because the command itself has succeeded.
 */
export async function memberNames(rest: RestClient, userIds: readonly (string | undefined)[]): Promise<NameOf> {
  const wanted = new Set(userIds.filter((userId) => userId !== undefined));
  const members = wanted.size === 0 ? [] : await Array.fromAsync(rest.members.list({ limit: PAGE })).catch(() => []);
  const names = new Map(members.map(({ userId, email, emailUnverified }) => [userId, emailUnverified ? undefined : email]));
  const lookUp = async (userId: string) => names.set(userId, (await rest.users.readName({ userId })).body.name);
  await Promise.allSettled([...wanted].filter((userId) => !names.has(userId)).map(lookUp));
  return (userId) => oneLine(names.get(userId) ?? userId, MAX_LENGTH);
}
