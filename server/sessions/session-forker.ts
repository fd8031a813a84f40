import { constants } from "node:fs";
import { copyFile, mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import type { DurableEvent, FileChanged, FileRestored, Fork, Session, SessionRepository } from "../../generated/gateway/types.ts";
import { isForkable, parseStoredSession } from "../agents/acp/agent-memory.ts";
import { invalidField } from "../core/request/gateway-error.ts";
import type { Statement } from "../core/storage/requests.ts";
import { addEvent, type CountedEvent, EMPTY_TOTALS, isCounted, type SessionTotals } from "../core/storage/session-totals.ts";
import type { Storage } from "../core/storage/storage.ts";
import { copyBaseline, executableMode } from "../files/workspace/copy-baseline.ts";
import { keptFileHashes, relinkKeptFiles } from "../files/workspace/kept-files.ts";
import { copyToWorkspace } from "../files/workspace/workspace.ts";
import { nullIfMissing } from "../files/workspace/workspace-path.ts";
import { MemoryFile } from "./agent/memory-file.ts";
import { copyTranscripts } from "./agent/transcript-files.ts";
import { creationEntry } from "./audited-session.ts";
import type { InitialScope } from "./credential-scope.ts";
import type { HistoryService } from "./history/history-service.ts";
import type { SessionLog } from "./log/session-log.ts";
import type { McpServers } from "./mcp/mcp-servers.ts";
import type { SessionCall } from "./session-call.ts";
import type { SessionDirectory } from "./session-directory.ts";
import { sessionNotFound } from "./session-not-found.ts";
import type { SessionRecord } from "./session-record.ts";
import type { SessionRuntime } from "./session-runtime.ts";
import { setSessionFields } from "./session-store.ts";
import type { SessionsService } from "./sessions-service.ts";
import { type ReadTurn, trackTurn } from "./state/open-turn.ts";

export interface SessionForkerOptions {
  storage: Storage;
  directory: SessionDirectory;
  sessions: SessionsService;
  history: HistoryService;
  mcpServers: Pick<McpServers, "forFork">;
  scopeOf: InitialScope;
}

const PAGE_EVENTS = 1000;
const CHANGES_CONVERSATION: ReadonlySet<DurableEvent["type"]> = new Set(["turn_started", "session_rewound"]);

/** Creates a session from the log of another one up to an event, with the workspace files as of that event. */
export class SessionForker {
  readonly #options: SessionForkerOptions;

  constructor(options: SessionForkerOptions) {
    this.#options = options;
  }

  /**
   * @param keep returns the statements that store the answer to the request
   * @throws GatewayError INVALID_MESSAGE if `seq` is past the end of the log
   */
  async fork(call: SessionCall, { seq, name }: Fork, keep: (record: SessionRecord) => Statement[]): Promise<Session> {
    const source = call.session;
    const untilSeq = seq ?? source.log.committedSeq;
    if (untilSeq > source.log.committedSeq)
      throw invalidField("/seq", `must not exceed ${source.log.committedSeq}, the last event of the session`);
    const { agentType, name: original, projectId, metadata, cwd } = source.record;
    const repository = source.record.repository === null ? null : unclonedOf(source.record.repository);
    const storeServers = await this.#options.mcpServers.forFork(call, source.record.id);
    const credentialScope = await this.#options.scopeOf(call, agentType);
    const fork = await this.#options.directory.createFrom(
      call.membership.tenantId,
      { agentType, name: name ?? original, projectId, metadata, cwd, repository, createdBy: call.membership.userId, credentialScope },
      (record) => [
        setSessionFields(record.id, { copiedSeq: untilSeq }),
        creationEntry(call.origin, record, source.record.id),
        ...storeServers(record.id),
      ],
      (record, log) => this.#fill(source, untilSeq, record, log),
      keep,
    );
    return this.#options.sessions.announceCreation(call, fork);
  }

  async #fill(source: SessionRuntime, untilSeq: number, record: SessionRecord, log: SessionLog): Promise<ReadTurn | null> {
    const copied = new ForkedLog();
    for (let after = 0; after < untilSeq; ) {
      const { texts, reached } = await this.#options.history.eventTexts(source, after, Math.min(PAGE_EVENTS, untilSeq - after));
      for (const text of texts) {
        copied.add(text);
        for (const hash of keptFileHashes(text, source.record.id)) copied.kept.add(hash);
        log.appendJson(withSessionId(text, source.record.id, record.id));
      }
      // Wait for each page to be committed, so that a long log does not accumulate in memory.
      await log.whenCommitted(log.lastSeq);
      after = reached;
    }
    const { status, inputTokens, outputTokens, cost } = copied.totals;
    Object.assign(record, { status, inputTokens, outputTokens, cost, lastSeq: log.lastSeq });
    await this.#copyFiles(source.record.id, record.id, copied);
    await copyTranscripts(this.#options.storage.layout, source.record.id, record.id, copied.turnIds);
    if (copied.openTurn === null && mayReadAgentFiles(record, source.record)) await this.#offerAgentSession(source, untilSeq, record.id);
    // Files that were removed meanwhile have been skipped.
    if (source.deletion !== null) throw sessionNotFound(source.record.id);
    await this.#options.storage.applyWal({ sessionId: record.id });
    return copied.openTurn;
  }

  /** Lets the fork's agent continue from its own session of the original, unless that contains turns which the fork lacks. */
  async #offerAgentSession(source: SessionRuntime, untilSeq: number, forkId: string): Promise<void> {
    const { storage, history } = this.#options;
    const sessionId = source.record.id;
    // Read the memory before the log: a turn that begins in between then changes the first or shows in the second.
    const memory = await new MemoryFile(storage.layout, sessionId).read();
    if (memory === null || !isForkable(parseStoredSession(memory))) return;
    await source.log.whenCommitted(source.log.lastSeq);
    const { texts, hasMore } = await history.eventTexts(source, untilSeq, PAGE_EVENTS);
    if (hasMore || texts.some((text) => CHANGES_CONVERSATION.has((JSON.parse(text) as DurableEvent).type))) return;
    await new MemoryFile(storage.layout, forkId).setOriginal({ sessionId, memory });
  }

  /** Copies all stored file versions, and writes the newest version of each file to the workspace. */
  async #copyFiles(from: string, to: string, { files: versions, kept }: ForkedLog): Promise<void> {
    const { layout } = this.#options.storage;
    const hashes = versions.flatMap(({ hash, baseline }) => (baseline === undefined ? [hash] : [hash, baseline.hash]));
    for (const hash of new Set([...hashes, ...kept])) {
      await copy(layout.blob(from, hash), layout.blob(to, hash));
    }
    const newest = new Map(versions.map((version) => [version.path, version]));
    for (const { path, hash, change } of newest.values()) {
      if (change === "deleted") continue;
      const mode = await executableMode(layout.workspace(from), path);
      await copyToWorkspace(layout.workspace(to), path, layout.blob(from, hash), mode).catch(nullIfMissing);
    }
    await copyBaseline(layout, from, to, (path) => newest.get(path));
  }
}

/** State accumulated while a log is copied. */
class ForkedLog {
  totals: SessionTotals = EMPTY_TOTALS;
  readonly files: (FileChanged | FileRestored)[] = [];
  /** Hashes of the files that events link to. */
  readonly kept = new Set<string>();
  readonly turnIds: string[] = [];
  openTurn: ReadTurn | null = null;

  add(json: string): void {
    const event = JSON.parse(json) as DurableEvent;
    if (isCounted(event.type)) this.totals = addEvent(this.totals, event as CountedEvent);
    this.openTurn = trackTurn(this.openTurn, event);
    if (event.type === "turn_started") this.turnIds.push(event.turnId);
    if (event.type === "file_changed" || event.type === "file_restored") this.files.push(event);
  }
}

/** Whether a fork may have the agent's own copy of the conversation, in which the keys and tokens of a person are not redacted. */
function mayReadAgentFiles(fork: SessionRecord, source: SessionRecord): boolean {
  return source.credentialScope !== "personal" || (fork.credentialScope === "personal" && fork.createdBy === source.createdBy);
}

/** Returns the repository of a fork. The fork has copies of the files, but the repository itself is cloned again. */
function unclonedOf({ owner, name, ref }: SessionRepository): SessionRepository {
  return { owner, name, ref, state: "cloning" };
}

/** Replaces the session ID in an event: in its header, and in links to stored files. */
function withSessionId(json: string, from: string, to: string): string {
  return relinkKeptFiles(json.replace(`"sessionId":"${from}"`, `"sessionId":"${to}"`), from, to);
}

/** Copies a file, sharing its blocks if the file system supports it. Skips a missing file: versions that are too large are not stored. */
async function copy(from: string, to: string): Promise<void> {
  await mkdir(dirname(to), { recursive: true });
  await copyFile(from, to, constants.COPYFILE_FICLONE).catch(nullIfMissing);
}
