import type { Repository, RestClient, Session } from "#sdk";
import type { Options } from "./arguments.ts";
import { isInteractive } from "./confirmation.ts";
import { CommandError, UsageError } from "./errors.ts";
import { currentRepository } from "./options/repository-options.ts";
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
  continue: { short: "c", about: "use your most recently used session; on a terminal, that of this repository" },
} as const satisfies Options;

/** Returns the prefix of a session's ID that lists show to people. */
export function shortId(sessionId: string): string {
  return sessionId.slice(0, SHORT_LENGTH);
}

/** Whether a text has the form of a session's ID, or of a prefix of one. Pure. */
export function isIdPrefix(text: string): boolean {
  return text.length >= MIN_ID_PREFIX_LENGTH && FULL_ID.test(text + ZEROS.slice(text.length));
}

/** Returns the option that selects an existing session; null if there is none. Pure. @throws UsageError if both are given */
export function sessionOptionOf(options: {
  readonly session?: string | undefined;
  readonly continue?: boolean | undefined;
}): string | null {
  if (options.session !== undefined && options.continue) throw new UsageError("Give either --session or --continue, not both.");
  return options.continue ? "--continue" : options.session === undefined ? null : "--session";
}

/** Lists the sessions whose ID begins with a text, or else those whose whole name it is. Case does not matter. */
export async function matchingSessions(rest: RestClient, text: string): Promise<Session[]> {
  const wanted = text.toLowerCase();
  const list = (filter: { idPrefix: string } | { query: string }) =>
    Array.fromAsync(rest.sessions.list({ ...filter, includeArchived: true }));
  const byId = isIdPrefix(text) ? await list({ idPrefix: wanted }) : [];
  if (byId.length > 0 || text.trim() === "") return byId;
  return (await list({ query: [...text].slice(0, NAME_LENGTH).join("") })).filter(({ name }) => name.toLowerCase() === wanted);
}

/** Returns the ID of the session that a text names by its ID, a prefix of that, or its name. @throws UsageError, CommandError */
export async function findSession(rest: RestClient, text: string): Promise<string> {
  if (FULL_ID.test(text)) return text;
  const all = await matchingSessions(rest, text);
  const [found, other] = all;
  if (found === undefined) {
    const advice = "List them with: diminuendo sessions list";
    if (isIdPrefix(text)) throw new CommandError(`No session has an ID that begins with ${text}. ${advice}`);
    throw new UsageError(`No session is named "${text}". An ID needs at least its first ${MIN_ID_PREFIX_LENGTH} characters. ${advice}`);
  }
  if (other === undefined) return found.id;
  const lines = all.map(({ id, name }) => `\n  ${id}  ${oneLine(name, NAME_LENGTH)}`);
  throw new UsageError(`Several sessions ${isIdPrefix(text) ? "have an ID that begins with" : "are named"} ${text}:${lines.join("")}`);
}

/** Returns the ID of the session for `--continue`. @throws CommandError */
export async function latestSession(rest: RestClient): Promise<string> {
  return newestSession(rest, isInteractive() ? await currentRepository(rest) : null, "to continue. Omit --continue to create one.");
}

/** Returns the ID of the session for an omitted argument. @throws UsageError, CommandError */
export async function defaultSession(rest: RestClient): Promise<string> {
  const repository = await currentRepository(rest);
  if (repository === null) throw new UsageError("SESSION is missing. It can be omitted only in a registered repository.");
  return newestSession(rest, repository, "yet. Start one with: diminuendo chat");
}

/** Returns the ID of the most recently used session that the caller has started and not archived. A terminal shows which one it is. */
async function newestSession(rest: RestClient, repository: Repository | null, advice: string): Promise<string> {
  const { userId } = (await rest.me.read()).body;
  for await (const { id, name, createdBy, metadata, source, attemptOf } of rest.sessions.list()) {
    if (createdBy !== userId || STARTERS.some((key) => key in metadata)) continue;
    if (repository !== null && (source?.repositoryId !== repository.id || attemptOf !== undefined)) continue;
    if (isInteractive()) process.stderr.write(`Session ${shortId(id)}: ${oneLine(name, NAME_LENGTH)}\n`);
    return id;
  }
  throw new CommandError(`You have no session ${repository === null ? "" : `in ${repository.name} `}${advice}`);
}
