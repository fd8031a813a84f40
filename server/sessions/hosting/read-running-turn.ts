import type {
  AgentNotice,
  AgentRetrying,
  ApprovalResolved,
  ModelRetry,
  QuestionAnswered,
  SessionState,
  TurnStarted,
  TurnUsage,
  UsageUpdated,
} from "../../../generated/gateway/types.ts";
import { parseExact } from "../../../packages/json/exact-json.ts";
import type { RequestAnswer } from "../../agents/runtime/turn-outcome.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import type { Query } from "../history/history.ts";
import { ACTIONS, type TurnActions } from "../state/empty-turn.ts";
import { GUIDANCE_EVENTS, type GuidanceEvent, NO_GUIDANCE, type TurnGuidance, trackGuidance } from "../state/guidance.ts";
import { retryIn, usageIn } from "../state/open-turn.ts";
import { SEPARATORS_SQL, TEXT_COLUMNS, type TextEvent, type TurnText, trackText } from "../state/turn-text.ts";

/** The part of a running turn that is not in `OpenTurn`, as its log has it. */
export interface RunningTurn extends TurnText, TurnActions {
  readonly turn: AcceptedTurn;
  /** Unix milliseconds. */
  readonly startedAt: number;
  /** Latest wait for the model, which may be over. */
  readonly retry?: ModelRetry;
  /** Null if the agent has not reported any. */
  readonly usage: TurnUsage | null;
  readonly guidance: TurnGuidance;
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
  WHERE seq > ? AND type IN ('usage.updated', 'session_state', 'question_answered', 'approval_resolved', 'agent.retrying', 'agent.notice')
  ORDER BY seq`;
const ACTION = "SELECT seq FROM events WHERE seq > ? AND type IN (SELECT value FROM json_each(?)) LIMIT 1";
/** The `GuidanceEvent`s of the last turn, from its first guidance on. */
const GUIDANCE = `
  SELECT CASE WHEN type IN ('steered', 'session_state') THEN json ELSE json_object('type', type) END AS json FROM events
  WHERE seq >= (SELECT min(seq) FROM events WHERE seq > (SELECT seq FROM (${START})) AND type = 'steered')
    AND type IN (SELECT value FROM json_each(?)) ORDER BY seq`;

type Later = UsageUpdated | SessionState | QuestionAnswered | ApprovalResolved | AgentRetrying | AgentNotice;

/** Reads the turn that runs at the end of a log. */
export async function readRunningTurn(query: Query): Promise<RunningTurn> {
  const [start] = await query<{ seq: number; json: string }>(START, []);
  if (start === undefined) throw new Error("The log has no turn.");
  const { turnId, text, userId, startedBy, ts } = JSON.parse(start.json) as TurnStarted;
  const [accepted] = await query<{ body: string; position: number }>(ACCEPTED, [turnId]);
  const pieces = await query<TextEvent>(PIECES, [start.seq]);
  const later = (await query<{ json: string }>(LATER, [start.seq])).map(({ json }) => parseExact(json) as Later);
  const guidance = await readGuidance(query);
  const isPrompted = later.some((event) => event.type === "session_state" && event.status === "running");
  const early = isPrompted ? guidance.pieces.slice(0, guidance.inPrompt) : guidance.pieces;
  const hasActed = (await query(ACTION, [start.seq, JSON.stringify(ACTIONS)])).length > 0;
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
    turn: { ...turn, text: [turn.text, ...early.map(({ content }) => content)].join("\n\n") },
    startedAt: ts,
    ...pieces.reduce<TurnText>(trackText, { text: "" }),
    ...(retrying === undefined ? {} : { retry: retryIn(retrying) }),
    usage: used === undefined ? null : usageIn(used),
    guidance,
    hasActed,
    ...omitUndefined({ lastNotice: later.findLast((event) => event.type === "agent.notice") }),
    answers: new Map(later.flatMap(answerIn)),
  };
}

/** Reads the guidance of the last turn of a log. */
export async function readGuidance(query: Query): Promise<TurnGuidance> {
  const rows = await query<{ json: string }>(GUIDANCE, [JSON.stringify(GUIDANCE_EVENTS)]);
  return rows.map(({ json }) => JSON.parse(json) as GuidanceEvent).reduce(trackGuidance, NO_GUIDANCE);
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
