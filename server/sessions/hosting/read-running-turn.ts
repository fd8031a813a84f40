import type {
  AgentRetrying,
  ApprovalResolved,
  ModelRetry,
  QuestionAnswered,
  SessionState,
  Steered,
  TurnStarted,
  TurnUsage,
  UsageUpdated,
} from "../../../generated/gateway/types.ts";
import { parseExact } from "../../../packages/text-files/exact-json.ts";
import type { RequestAnswer } from "../../agents/runtime/turn-outcome.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import type { Query } from "../history/history.ts";
import { retryIn, usageIn } from "../state/open-turn.ts";
import { SEPARATORS_SQL, TEXT_COLUMNS, type TextEvent, type TurnText, trackText } from "../state/turn-text.ts";

/** The part of a running turn that is not in `OpenTurn`, as its log has it. */
export interface RunningTurn extends TurnText {
  readonly turn: AcceptedTurn;
  /** Unix milliseconds. */
  readonly startedAt: number;
  /** Latest wait for the model, which may be over. */
  readonly retry?: ModelRetry;
  /** Null if the agent has not reported any. */
  readonly usage: TurnUsage | null;
  /** Guidance of users since the agent has received the prompt. */
  readonly guidance: readonly string[];
  /** Answers of users, by request. */
  readonly answers: ReadonlyMap<string, RequestAnswer>;
}

const START = "SELECT seq, json FROM events WHERE type = 'turn_started' ORDER BY seq DESC LIMIT 1";
const PROMPTED = `
  SELECT json FROM events WHERE type = 'turn_started' AND json ->> '$.startedBy' IS NULL ORDER BY seq DESC LIMIT 1`;
const ACCEPTED = "SELECT body, position FROM turns WHERE turn_id = ?";
const PIECES = `
  SELECT ${TEXT_COLUMNS} FROM events
  WHERE seq > ? AND type IN ('text_delta', ${SEPARATORS_SQL}) ORDER BY seq`;
const LATER = `
  SELECT json FROM events
  WHERE seq > ? AND type IN ('usage.updated', 'steered', 'session_state', 'question_answered', 'approval_resolved', 'agent.retrying')
  ORDER BY seq`;

type Later = UsageUpdated | Steered | SessionState | QuestionAnswered | ApprovalResolved | AgentRetrying;

/** Reads the turn that runs at the end of a log. */
export async function readRunningTurn(query: Query): Promise<RunningTurn> {
  const [start] = await query<{ seq: number; json: string }>(START, []);
  if (start === undefined) throw new Error("The log has no turn.");
  const { turnId, text, userId, startedBy, ts } = JSON.parse(start.json) as TurnStarted;
  const [accepted] = await query<{ body: string; position: number }>(ACCEPTED, [turnId]);
  const pieces = await query<TextEvent>(PIECES, [start.seq]);
  const later = (await query<{ json: string }>(LATER, [start.seq])).map(({ json }) => parseExact(json) as Later);
  const running = later.findIndex((event) => event.type === "session_state" && event.status === "running");
  const prompted = running === -1 ? later.length : running;
  const guidanceIn = (events: readonly Later[]) => events.flatMap((event) => (event.type === "steered" ? [event.content] : []));
  const used = later.findLast((event) => event.type === "usage.updated");
  const retrying = later.findLast((event) => event.type === "agent.retrying");
  const [prompt] = startedBy === "agent" ? await query<{ json: string }>(PROMPTED, []) : [];
  const chargedTo = prompt && (JSON.parse(prompt.json) as TurnStarted).userId;
  const turn: AcceptedTurn =
    accepted === undefined
      ? { turnId, text, userId, position: 0, ...omitUndefined({ startedBy, chargedTo }) }
      : { ...(JSON.parse(accepted.body) as AcceptedTurn), position: accepted.position };
  return {
    // Guidance from before the prompt is part of it.
    turn: { ...turn, text: [turn.text, ...guidanceIn(later.slice(0, prompted))].join("\n\n") },
    startedAt: ts,
    ...pieces.reduce<TurnText>(trackText, { text: "" }),
    ...(retrying === undefined ? {} : { retry: retryIn(retrying) }),
    usage: used === undefined ? null : usageIn(used),
    guidance: guidanceIn(later.slice(prompted)),
    answers: new Map(later.flatMap(answerIn)),
  };
}

/** Whether the turn at the end of a log waits for a worker or a slot, so that no agent has received it. */
export async function isTurnWaiting(query: Query): Promise<boolean> {
  const sql =
    "SELECT json ->> '$.isWaiting' AS waits FROM events WHERE type IN ('agent.starting', 'session_state') ORDER BY seq DESC LIMIT 1";
  return (await query<{ waits: number | null }>(sql, []))[0]?.waits === 1;
}

/** Returns the time at which an agent of a session was last ready, in Unix milliseconds; 0 if none was. */
export async function readLastReadyAt(query: Query): Promise<number> {
  const sql =
    "SELECT json ->> '$.ts' AS ts FROM events WHERE type = 'session_state' AND json ->> '$.status' = 'ready' ORDER BY seq DESC LIMIT 1";
  return (await query<{ ts: number }>(sql, []))[0]?.ts ?? 0;
}

/** Returns the answer that an event records, with the ID of its request. */
function answerIn(event: Later): [string, RequestAnswer][] {
  if (event.type === "question_answered") {
    const { requestId, dismissed, answers } = event;
    return [[requestId, { dismissed, ...(answers === undefined ? {} : { answers }) }]];
  }
  if (event.type !== "approval_resolved") return [];
  const { requestId, optionId } = event;
  return [[requestId, optionId === undefined ? { dismissed: true } : { dismissed: false, optionId }]];
}
