import type { Comparison, NewComparison, RestClient } from "#sdk";
import type { Options } from "../../arguments.ts";
import type { OptionValues } from "../../command-line.ts";
import { hasTerminal, isConfirmed } from "../../confirmation.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { ATTACH_OPTION, uploadAttachments } from "../../local-file.ts";
import { noteMissingSandbox } from "../../options/agent-settings.ts";
import { NEW_SESSION_OPTIONS } from "../../options/new-session.ts";
import { readRepository, readTaskSource } from "../../options/repository-options.ts";
import { REPOSITORY_OPTION, SOURCE_OPTIONS } from "../../options/shared-options.ts";
import { CONTINUE_OPTION, latestSession, sessionOptionOf } from "../../session-reference.ts";
import { readPrompt, STDIN_OPTION } from "../sessions/piped-input.ts";
import { readAttempt } from "./references.ts";
import { formatEstimate } from "./report.ts";

/** Options that choose the attempts, and the files that they begin with. */
export const PLAN_OPTIONS = {
  agent: {
    value: "TYPE[,ID=VALUE…]",
    about: "agent of an attempt, with its name, mode, model or other options; give two to four",
    multiple: true,
  },
  session: { value: "ID", about: "begin with the conversation and files of this session (default: a new task)", isSession: true },
  ...CONTINUE_OPTION,
  ...SOURCE_OPTIONS,
  repository: REPOSITORY_OPTION,
  project: NEW_SESSION_OPTIONS.project,
} as const satisfies Options;

export const START_OPTIONS = {
  ...PLAN_OPTIONS,
  turn: { value: "ID", about: "begin after this turn of the session (default: after the last one)" },
  visibility: NEW_SESSION_OPTIONS.visibility,
  ...ATTACH_OPTION,
  ...STDIN_OPTION,
  approve: { about: "grant all permissions that the agents request (default: an attempt waits for an answer)" },
  yes: { short: "y", about: "do not ask before starting; only a terminal is asked" },
} as const satisfies Options;

/** Returns the attempts and the session that the options describe, with their estimate. Changes nothing. @throws UsageError */
export async function planComparison(rest: RestClient, options: OptionValues<typeof PLAN_OPTIONS>) {
  const attempts = options.agent.map(readAttempt);
  const [first, second] = attempts;
  if (first === undefined || second === undefined)
    throw new UsageError("Give --agent for each attempt, at least twice. diminuendo agents lists them.");
  const chosenBy = sessionOptionOf(options);
  if (chosenBy !== null && (options.source ?? options.repository ?? options.project) !== undefined) {
    throw new UsageError(`--source, --repository and --project apply only to a new task. Omit them with ${chosenBy}.`);
  }
  const sessionId = options.continue ? await latestSession(rest) : options.session;
  const { source } = await readTaskSource(rest, options);
  const repository = options.repository === undefined ? {} : { repository: readRepository(options.repository) };
  const project = options.project === undefined ? {} : { projectId: options.project };
  const body = {
    attempts,
    ...project,
    ...(sessionId !== undefined && { sessionId }),
    ...(source && { repositoryId: source.repositoryId }),
  };
  const { body: estimate } = await rest.comparisons.estimate({ body });
  return {
    attempts,
    estimate,
    sessionId,
    newSession: { agentType: first.agentType, ...project, ...repository, ...(source && { source }) },
  };
}

/** Shows the estimate, and starts a comparison. Returns null if the user declines. @throws UsageError */
export async function startComparison(
  rest: RestClient,
  prompt: string,
  options: OptionValues<typeof START_OPTIONS>,
): Promise<Comparison | null> {
  const { turn, visibility } = options;
  const isNew = sessionOptionOf(options) === null;
  if (isNew && turn !== undefined) throw new UsageError("--turn requires --session or --continue.");
  if (!isNew && visibility !== undefined) throw new UsageError("--visibility applies only to a new task. Use: diminuendo sessions access");
  const { text, file } = await readPrompt(prompt, options);
  const { attempts, estimate, sessionId, newSession } = await planComparison(rest, options);
  const position = sessionId === undefined || turn === undefined ? {} : { seq: await endOfTurn(rest, sessionId, turn) };
  process.stderr.write(`${formatEstimate(estimate)}\n`);
  await noteMissingSandbox(rest, attempts, options.approve);
  const asks = !options.yes && !process.stdin.readableEnded && hasTerminal();
  if (asks && !(await isConfirmed("Start?"))) return null;
  const attachments = await uploadAttachments(rest, options.attach, file);
  const body: NewComparison = { text, attempts, attachments, ...position, permissions: options.approve ? "allow" : "ask" };
  if (sessionId !== undefined) return (await rest.comparisons.create({ sessionId, body })).body;
  const { body: session } = await rest.sessions.create({ body: { ...newSession, ...(visibility && { visibility }) } });
  try {
    return (await rest.comparisons.create({ sessionId: session.id, body })).body;
  } catch (error) {
    // The first error matters more than an empty session that remains.
    await deleteIfUnused(rest, session.id).catch(() => undefined);
    throw error;
  }
}

/** Deletes the session of a new task, unless only the response to its comparison was lost. */
async function deleteIfUnused(rest: RestClient, sessionId: string): Promise<void> {
  if ((await rest.comparisons.list({ sessionId })).body.items.length === 0) await rest.sessions.delete({ sessionId });
}

/** Returns the sequence number of the event that ended a turn. @throws CommandError */
async function endOfTurn(rest: RestClient, sessionId: string, turnId: string): Promise<number> {
  for await (const message of rest.sessions.messages({ sessionId })) {
    if (message.turnId === turnId && message.role === "agent") return message.seq;
  }
  throw new CommandError(`The session has no turn ${turnId} that has ended. diminuendo sessions export --json shows the IDs.`);
}
