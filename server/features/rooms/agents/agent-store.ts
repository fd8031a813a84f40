import type { RoomAgentError } from "../../../../generated/gateway/types.ts";
import { addJob } from "../../../core/jobs/add-job.ts";
import type { JobType } from "../../../core/jobs/job.ts";
import { type Columns, fromRows, group, json } from "../../../core/storage/columns.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import type { Queue } from "../../../core/util/queues.ts";
import { type Backlog, NO_EVENTS } from "./backlog.ts";
import type { VisitorUse } from "./visitor-budget.ts";

/** Identifies an agent in a room of a tenant. */
export interface AgentKey {
  readonly roomId: string;
  readonly logId: string;
  readonly agentType: string;
}

/** Type of the jobs that run one turn of an agent, and send its answer. */
export const ANSWER_JOB: JobType<AgentKey> = "room.answer";

/** Position up to which the log of a room was read for an agent. */
export interface ReadPosition {
  readonly epoch: string;
  readonly seq: number;
  /** Names of the events that started turns at that time. */
  readonly names: readonly string[];
}

/** Progress of an agent in a room. See the table `room_agents`. */
export interface AgentProgress {
  readonly position: ReadPosition;
  readonly backlog: Backlog;
  readonly turnAt: number;
  /** The turn that has not ended; null if there is none. */
  readonly turn: { readonly jobId: string; readonly events: Backlog } | null;
  readonly session: { readonly id: string; readonly userId: string } | null;
  readonly error: RoomAgentError | null;
  readonly visitorUse: VisitorUse | null;
}

const COLUMNS: Columns<AgentProgress> = {
  position: group({ epoch: "epoch", seq: "read_seq", names: json("names") }),
  backlog: json("backlog"),
  turnAt: "turn_at",
  turn: group({ jobId: "turn_job", events: json("turn_events") }),
  session: group({ id: "session_id", userId: "session_user" }),
  error: json("error"),
  visitorUse: json("visitor_use"),
};

const OF_AGENT = "WHERE log_id = ? AND agent_type = ?";
const WRITE = `
  INSERT INTO room_agents (log_id, agent_type, epoch, read_seq, names, backlog) VALUES (?, ?, ?, ?, ?, ?)
  ON CONFLICT (log_id, agent_type)
  DO UPDATE SET epoch = excluded.epoch, read_seq = excluded.read_seq, names = excluded.names, backlog = excluded.backlog`;
const BEGIN = `UPDATE room_agents SET turn_job = ?, turn_at = ?, turn_events = backlog, backlog = ? ${OF_AGENT}`;

/** Stores the progress of the agents in rooms. */
export class AgentStore {
  readonly #storage: Pick<Storage, "query" | "transact">;
  readonly #changes: Queue;

  /** @param changes orders the changes of all gateways: the owner of a room adds to a backlog, and a job takes it anywhere */
  constructor(storage: Pick<Storage, "query" | "transact">, changes: Queue) {
    this.#changes = changes;
    this.#storage = storage;
  }

  /** Returns null if nothing was read for the agent yet. */
  async read(tenantId: string, { logId, agentType }: AgentKey): Promise<AgentProgress | null> {
    const sql = `SELECT * FROM room_agents ${OF_AGENT}`;
    return fromRows(COLUMNS, await this.#storage.query({ kind: "registry", tenantId }, sql, [logId, agentType]))[0] ?? null;
  }

  /** Lists the agents that have progress. */
  list(tenantId: string): Promise<Omit<AgentKey, "roomId">[]> {
    return this.#storage.query({ kind: "registry", tenantId }, 'SELECT log_id AS "logId", agent_type AS "agentType" FROM room_agents', []);
  }

  /** Changes the progress of an agent. No other change of its backlog happens between reading and writing. */
  change(
    tenantId: string,
    key: AgentKey,
    change: (progress: AgentProgress | null) => Promise<readonly Statement[]> | readonly Statement[],
  ): Promise<void> {
    return this.#changes.run(`${tenantId} ${laneOf(key)}`, async () => {
      const statements = await change(await this.read(tenantId, key));
      if (statements.length > 0) await this.#storage.transact({ kind: "registry", tenantId }, statements);
    });
  }
}

/** Returns a text that identifies an agent within its tenant. Its jobs run one after the other. */
export function laneOf({ logId, agentType }: AgentKey): string {
  return `room ${logId} ${agentType}`;
}

/** Returns the statements that store what was read, and add the job of the next turn unless it exists. */
export function storeBacklog(key: AgentKey, { epoch, seq, names }: ReadPosition, backlog: Backlog): Statement[] {
  const lane = laneOf(key);
  return [
    { sql: WRITE, params: [key.logId, key.agentType, epoch, seq, JSON.stringify(names), JSON.stringify(backlog)] },
    ...(backlog.lines.length === 0
      ? []
      : addJob({ type: ANSWER_JOB, input: key, lane, dedupeKey: `${lane} ${epoch} ${backlog.firstSeq}` })),
  ];
}

/** Returns the statement that gives the backlog to the turn of a job. */
export function beginTurn({ logId, agentType }: AgentKey, jobId: string, now: number): Statement {
  return { sql: BEGIN, params: [jobId, now, JSON.stringify(NO_EVENTS), logId, agentType] };
}

/** Returns the statement that ends the turn of a job. @param error null if it has not failed */
export function endTurn({ logId, agentType }: AgentKey, jobId: string, error: RoomAgentError | null): Statement {
  const sql = `UPDATE room_agents SET turn_job = NULL, turn_events = NULL, error = ? ${OF_AGENT} AND turn_job = ?`;
  return { sql, params: [error === null ? null : JSON.stringify(error), logId, agentType, jobId] };
}

export function storeSession({ logId, agentType }: AgentKey, sessionId: string, userId: string): Statement {
  return { sql: `UPDATE room_agents SET session_id = ?, "session_user" = ? ${OF_AGENT}`, params: [sessionId, userId, logId, agentType] };
}

export function storeVisitorUse({ logId, agentType }: AgentKey, use: VisitorUse): Statement {
  return { sql: `UPDATE room_agents SET visitor_use = ? ${OF_AGENT}`, params: [JSON.stringify(use), logId, agentType] };
}

export function deleteProgress({ logId, agentType }: AgentKey): Statement {
  return { sql: `DELETE FROM room_agents ${OF_AGENT}`, params: [logId, agentType] };
}
