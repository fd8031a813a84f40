import { realpath } from "node:fs/promises";
import { homedir } from "node:os";
import { join, relative } from "node:path";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import type { CheckpointCreated } from "../../../generated/gateway/types.ts";
import { copiesOf, readStoredSession } from "../../agents/acp/session/agent-memory.ts";
import { formatConversation } from "../../agents/acp/session/conversation-text.ts";
import { writeHomeFile } from "../../agents/home/home-files.ts";
import { operatorFile } from "../../agents/home/home-plan.ts";
import { filesBelow } from "../../agents/home/home-sources.ts";
import type { KnownAgent } from "../../agents/known-agents.ts";
import { operatorEnvironment } from "../../agents/sandbox/keys/key-plan.ts";
import type { TerminalConversation } from "../../agents/terminals/agent-terminal.ts";
import { hasTrust, TRUST_MARK } from "../../agents/user-setup/claude-project.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { parsedRecord } from "../../core/util/json.ts";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import { MemoryFile } from "../agent/agent-files.ts";
import { EarlierConversation } from "../history/earlier-conversation.ts";
import { type Query, upToDateQuery } from "../history/history.ts";
import type { ProcessOrder } from "../hosting/session-terminals.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import { SYSTEM_USER, turnError } from "../state/session-state.ts";

type Storage = ModuleContext["storage"];

/** A conversation in the agent's own terminal interface. The agent's memory has this record until the session has the turns. */
export interface TerminalVisit {
  readonly processId: string;
  /** Unix milliseconds. */
  readonly since: number;
  /** End of the session's log at the start. */
  readonly seq: number;
  /** Folder with the agent's logs, below a root that no symlink may leave. */
  readonly logs: { readonly root: string; readonly path: string };
  /** ID of the agent's session that was resumed. */
  readonly id: string | undefined;
  /** Workspace whose other conversations also belong to the session. Null for a user's own folder. */
  readonly folder: string | null;
  /** Place of the user's answer, if Claude Code asks for trust. It runs no tool before that, so the model cannot have written it. */
  readonly trust: Parameters<typeof hasTrust>[0] | null;
}

/** Returns the turns of a visit, the IDs of the agent's sessions that have them, and whether all logs could be read. */
export type ReadVisit = (
  visit: TerminalVisit,
  userId: string,
) => Promise<{ events: DurableEventBody[]; ids: string[]; isComplete: boolean }>;

const UNREAD = {
  code: "AGENT_FAILED",
  message: "The session may lack what was said in the terminal, because a log of the agent could not be read. It has the changed files.",
} as const;

/** Maximum size of the messages for a new session of the agent. They have to fit into one argument. */
const CONTEXT_BYTES = 48 * 1024;
const TURN_EVENTS = `SELECT type FROM events
  WHERE seq BETWEEN ? AND ? AND type IN ('turn_started', 'turn_complete', 'turn_stopped', 'turn_error') ORDER BY seq DESC LIMIT 1`;
const CHECKPOINT = "SELECT json FROM events WHERE seq <= ? AND type = 'checkpoint.created' ORDER BY seq DESC LIMIT 1";

/** Records the start of a visit, and returns its conversation. @throws GatewayError INVALID_STATE */
export async function beginVisit(
  storage: Storage,
  session: SessionRuntime,
  { home }: KnownAgent,
  { process: { id: processId }, entry, workspace, provisions }: ProcessOrder,
): Promise<Omit<TerminalConversation, "program">> {
  const { record, log } = session;
  const memory = new MemoryFile(storage.layout, record.id);
  const stored = await readStoredSession(memory);
  const env = { ...operatorEnvironment(entry, process.env), ...provisions.environment };
  const place = operatorFile(home, home.conversations?.[0] ?? "", env, homedir());
  const path = join(place?.folder ?? "", place?.path ?? "");
  const root = provisions.home && isWithin(provisions.home.path, path) ? provisions.home.path : path;
  const isCurrent = stored !== null && stored.attempts === undefined && stored.movedTo === undefined;
  const id = isCurrent && (await filesBelow(path, "")).some((name) => name.includes(stored.acpSessionId)) ? stored.acpSessionId : undefined;
  const folder = record.inPlaceFolder === null ? await realpath(workspace) : null;
  if (id === undefined && folder === null) throw new GatewayError("INVALID_STATE", "The agent has no conversation yet. Run a turn first.");
  await session.workspace.beforeTerminal(processId);
  await log.whenPersisted();
  const state = home.setup.project === "claude" && operatorFile(home, ".claude.json", env, homedir());
  const answer = state && { ...state, workspace: await realpath(workspace) };
  const trust = answer && !(await hasTrust(answer)) ? answer : null;
  const logs = { root, path: relative(root, path) };
  const visit: TerminalVisit = { processId, since: Date.now(), seq: log.lastSeq, logs, id, folder, trust };
  // Without a revision, a fork gets only the conversation that its own log has.
  await memory.write(JSON.stringify({ ...stored, revision: undefined, visit }));
  if (id !== undefined) return { id };
  const earlier = new EarlierConversation(storage, record.id);
  const count = log.lastSeq === 0 ? 0 : await earlier.count();
  const history = count === 0 ? "" : formatConversation(await earlier.newest(CONTEXT_BYTES), count, CONTEXT_BYTES).text;
  const context = `${provisions.instructions}\n\n${history}`.replaceAll("\0", "").trim();
  return { context, ...(count > 0 && { banner: "The agent has the earlier conversation as text, but does not show it." }) };
}

/** Returns the visit of a session that has not ended yet. */
export async function openVisit({ layout }: Storage, sessionId: string): Promise<TerminalVisit | undefined> {
  return parsedRecord((await new MemoryFile(layout, sessionId).read()) ?? "")?.["visit"] as TerminalVisit | undefined;
}

/** Adds the turns of a visit to its session. The last one gets the changed files. After a crash, it adds only what the log lacks. */
export async function endVisit(storage: Storage, session: SessionRuntime, read: ReadVisit): Promise<void> {
  const { record, log, workspace } = session;
  const visit = await openVisit(storage, record.id);
  if (visit === undefined) return;
  const { events, ids, isComplete } = await read(visit, record.createdBy);
  if (!isComplete) {
    const turnId = visit.processId;
    events.push({ type: "turn_started", turnId, text: "", userId: SYSTEM_USER, startedBy: "agent" }, turnError(turnId, UNREAD));
  }
  if (visit.trust && (await hasTrust(visit.trust))) await writeHomeFile(storage.layout.session(record.id), TRUST_MARK, "");
  // An empty log has no database yet.
  const query: Query = log.lastSeq === 0 ? async () => [] : await upToDateQuery(storage, record.id);
  const [logged] = await query<{ type: string }>(TURN_EVENTS, [visit.seq + 1, log.lastSeq]);
  const end = events.pop();
  const starts = events.filter((event) => event.type === "turn_started");
  for (const [index, start] of starts.entries()) if (index > 0) start.earlierTerminalTurns = index;
  if (logged === undefined && end !== undefined) {
    const [before] = await query<{ json: string }>(CHECKPOINT, [visit.seq]);
    session.append(
      events.flatMap((event) => (event.type === "turn_started" && before ? [event, beforeTurn(before.json, event.turnId)] : event)),
    );
  }
  if (logged === undefined || logged.type === "turn_started") {
    await workspace.afterTerminal(visit.processId, starts.at(-1)?.turnId);
    if (end !== undefined) session.append([end]);
  }
  await log.whenPersisted();
  const memory = new MemoryFile(storage.layout, record.id);
  const stored = await readStoredSession(memory);
  const others = ids.filter((id) => id !== visit.id);
  // No session of the agent has the whole conversation then, so the next turn sends it as text.
  const retold = others.length > 0 && { acpSessionId: others[0], attempts: 0, copies: [...copiesOf(stored).ids, ...others] };
  await memory.write(JSON.stringify({ ...stored, ...retold }));
}

/** Repeats a logged checkpoint as that before a turn. Pure. */
function beforeTurn(json: string, turnId: string): DurableEventBody {
  const { sessionId: _id, seq: _seq, ts: _ts, changedPaths: _paths, ...checkpoint } = JSON.parse(json) as CheckpointCreated;
  return { ...checkpoint, turnId, moment: "before_turn" };
}
