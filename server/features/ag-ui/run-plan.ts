import type { AgUiMessage, AgUiRun, Steered, TurnStarted } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { turnInProgress } from "../../sessions/errors.ts";
import { type Query, readTurnId } from "../../sessions/history/history.ts";
import { readLastPrompts, readMessageVersions } from "../../sessions/history/prompts.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import { openTurnsOf } from "../../sessions/runtime/stop-turns.ts";
import { derivedId } from "../import-export/derived-id.ts";
import { type Content, contentOf, isSameContent, storedId } from "./content.ts";
import { HISTORY_MESSAGES, isFrontEndCall, LOG_ID_PREFIX, promptId } from "./messages.ts";
import type { UserMessage } from "./run-input.ts";

const RETOLD_ROLES = new Set(["user", "assistant", "tool"]);

/** A run and its session. */
export interface RunRequest {
  readonly run: AgUiRun;
  readonly message: UserMessage | null;
  readonly session: SessionRuntime;
  readonly query: Query;
  /** Whether the thread has selected the session. Clients of a session's own URL may repeat a prompt, and send any history with it. */
  readonly isThread: boolean;
}

/** A turn that a run asks for. */
export interface PlannedTurn extends Content {
  readonly clientTurnId: string;
  /** Whether the session has accepted it before. */
  readonly isRepeated?: true;
  /** First turn to rewind before it. */
  readonly replaces?: TurnStarted;
}

/** Differences between the messages of a run and the conversation. */
export interface HistoryDifference {
  /** Messages directly before the prompt that the agent has not received. */
  readonly unknown: AgUiMessage[];
  /** Whether the client needs the conversation. */
  readonly isStale: boolean;
}

/**
 * Decides whether the last message of a run is new, repeated, edited or regenerated. Returns null if it asks for no turn.
 *
 * @throws GatewayError NOT_FOUND, TURN_IN_PROGRESS
 */
export async function planTurn({ run, session, query, isThread }: RunRequest, message: UserMessage): Promise<PlannedTurn | null> {
  const { id, text, files } = message;
  const runId = storedId(run.runId);
  const repeated = ({ clientTurnId }: { clientTurnId?: string }): PlannedTurn | null =>
    clientTurnId === undefined ? null : { text, files, clientTurnId, isRepeated: true };
  const named = run.forwardedProps?.replacesMessageId;
  const regenerates = (isThread || named !== undefined) && (run.resume ?? []).length === 0;
  const open = openTurnsOf(session).find((turn) => (turn.frontEnd?.shown.messageId ?? turn.clientTurnId) === id);
  if (open !== undefined && !(open === session.state.active?.turn && looksEnded(session))) {
    if (isSameContent(message, { text: open.text, attachments: open.shown ?? [] })) return repeated(open);
    throw turnInProgress();
  }
  const [last] = await versionsOf(query, id);
  if (last === undefined && id.startsWith(LOG_ID_PREFIX)) return null;
  if (last !== undefined && isSameContent(message, last) && (!regenerates || last.frontEnd?.runId === runId)) return repeated(last);
  // The key follows from the previous version, so concurrent copies of a request start one turn.
  const turn = { text, files, clientTurnId: last === undefined ? id : derivedId(id, last.seq) };
  const [replaces] =
    named === undefined || last?.isRewound === false || storedId(named) === id ? [last] : await versionsOf(query, storedId(named));
  if (replaces === undefined && named !== undefined && storedId(named) !== id) {
    throw new GatewayError("NOT_FOUND", "The conversation has no prompt with the ID in replacesMessageId.");
  }
  return replaces === undefined || replaces.isRewound ? turn : { ...turn, replaces };
}

/** Whether a page shows the running turn as ended: it is being stopped, or waits for a front-end tool. */
export function looksEnded({ state }: SessionRuntime): boolean {
  return state.active?.phase === "stopping" || [...state.requests.values()].some(isFrontEndCall);
}

/**
 * Compares the messages before the prompt with the conversation.
 *
 * @throws GatewayError CONFLICT if one was edited, because the agent and the next snapshot would have its former text
 */
export async function compareHistory({ run, message, query, isThread }: RunRequest): Promise<HistoryDifference> {
  const earlier = run.messages.filter((one) => one !== message?.given);
  const given = new Map(earlier.filter(({ role }) => role === "user").map((one) => [storedId(one.id), one]));
  const prompts = new Map<string, TurnStarted | Steered>();
  // A few more, for the prompt itself and for turns without a message.
  for (const prompt of await readLastPrompts(query, Math.min(given.size + 5, HISTORY_MESSAGES))) {
    const id = promptId(prompt);
    if (id !== undefined) prompts.set(id, prompt);
  }
  let hasOldVersion = false;
  for (const [id, prompt] of prompts) {
    const own = given.get(id);
    if (own === undefined) continue;
    const { text } = contentOf(own);
    const logged = (prompt.type === "steered" ? prompt.content : prompt.text).toWellFormed();
    // Clients of a session's URL may add their context to the prompt that they send, and not to the one that they keep.
    if (text === logged || (!isThread && logged.includes(text))) continue;
    hasOldVersion = (await versionsOf(query, id)).some((version) => version.text === text);
    if (hasOldVersion) break;
    throw new GatewayError(
      "CONFLICT",
      `The message ${id} differs from its prompt. To edit it, remove the later messages. Otherwise reload.`,
    );
  }
  const isFromLog = ({ id }: AgUiMessage) => id.startsWith(LOG_ID_PREFIX);
  const lastId = [...prompts.keys()].at(-1);
  const known = lastId === undefined ? -1 : earlier.findLastIndex((one) => isFromLog(one) || prompts.has(storedId(one.id)));
  const lacksLast = lastId === undefined ? earlier.some(isFromLog) : !given.has(lastId) && (isThread || known >= 0);
  // A client may keep the agent's answers, or all messages, under its own IDs.
  const isUnknown = ({ role, toolCalls }: AgUiMessage) =>
    RETOLD_ROLES.has(role) && (lastId === undefined || (known >= 0 && (role !== "assistant" || Boolean(toolCalls?.length))));
  return { unknown: earlier.slice(known + 1).filter(isUnknown), isStale: hasOldVersion || lacksLast };
}

/** Returns the turns of a message, newest first. The first one has the message's ID as its key, so a new ID costs one lookup. */
async function versionsOf(query: Query, id: string): ReturnType<typeof readMessageVersions> {
  const seq = id.startsWith(LOG_ID_PREFIX) ? Number(id.slice(LOG_ID_PREFIX.length)) || 0 : 0;
  return seq === 0 && (await readTurnId(query, id)) === undefined ? [] : readMessageVersions(query, id, seq);
}
