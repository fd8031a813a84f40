import type { RestClient } from "#sdk";
import type { Options } from "./arguments.ts";
import { CommandError, UsageError } from "./errors.ts";
import { oneLine } from "./style.ts";

export const FULL_ID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;
/** Completes the prefix of an ID, to check its form. */
const ZEROS = "00000000-0000-0000-0000-000000000000";
/** Minimum length of the prefix of an ID. */
export const MIN_ID_PREFIX_LENGTH = 4;
const SHORT_LENGTH = 8;
const NAME_LENGTH = 60;
/** Keys in the metadata of sessions that the gateway has started for a member. */
const STARTERS = ["automation", "review", "room", "github", "slack", "linear"];

export const CONTINUE_OPTION = {
  continue: { type: "boolean", short: "c", about: "use your most recently used session" },
} as const satisfies Options;

/** Returns the prefix of a session's ID that lists show to people. */
export function shortId(sessionId: string): string {
  return sessionId.slice(0, SHORT_LENGTH);
}

/** Checks that a text is the ID of a session, or a prefix of one. Pure. @throws UsageError */
export function checkSessionReference(name: string, text: string): void {
  if (text.length >= MIN_ID_PREFIX_LENGTH && FULL_ID.test(text + ZEROS.slice(text.length))) return;
  throw new UsageError(
    `${name} must be the ID of a session, or at least its first ${MIN_ID_PREFIX_LENGTH} characters. diminuendo sessions list shows them.`,
  );
}

/** Returns the option that selects an existing session; null if there is none. Pure. @throws UsageError if both are given */
export function sessionOptionOf(options: {
  readonly session?: string | undefined;
  readonly continue?: boolean | undefined;
}): string | null {
  if (options.session !== undefined && options.continue) throw new UsageError("Give either --session or --continue, not both.");
  return options.continue ? "--continue" : options.session === undefined ? null : "--session";
}

/** Returns the ID of the session whose ID begins with a text. @throws UsageError, CommandError */
export async function findSession(rest: RestClient, text: string): Promise<string> {
  if (FULL_ID.test(text)) return text;
  checkSessionReference(text, text);
  const idPrefix = text.toLowerCase();
  // An older gateway ignores the parameter.
  const all = (await Array.fromAsync(rest.sessions.list({ idPrefix, includeArchived: true }))).filter(({ id }) => id.startsWith(idPrefix));
  const [found, other] = all;
  if (found === undefined)
    throw new CommandError(`No session has an ID that begins with ${text}. List them with: diminuendo sessions list`);
  if (other === undefined) return found.id;
  const lines = all.map(({ id, name }) => `\n  ${id}  ${oneLine(name, NAME_LENGTH)}`);
  throw new UsageError(`Several sessions have an ID that begins with ${text}:${lines.join("")}`);
}

/** Returns the ID of the most recently used session that the caller has started and not archived. @throws CommandError */
export async function latestSession(rest: RestClient): Promise<string> {
  const { userId } = (await rest.me.read()).body;
  for await (const { id, createdBy, metadata } of rest.sessions.list()) {
    if (createdBy === userId && !STARTERS.some((key) => key in metadata)) return id;
  }
  throw new CommandError("You have no session to continue. Omit --continue to create one.");
}
