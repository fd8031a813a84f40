import { mkdir } from "node:fs/promises";
import { buffer } from "node:stream/consumers";
import type { DurableEvent } from "../../generated/gateway/types.ts";
import type { AgentCatalogue } from "../agents/catalogue.ts";
import type { BackgroundResult } from "../agents/runtime/agent-runtime.ts";
import type { TurnCredits } from "../billing/turn-charges.ts";
import type { Logger } from "../core/observability/logger.ts";
import type { OpenTurns } from "../core/storage/session-database.ts";
import type { Storage } from "../core/storage/storage.ts";
import type { Uploads } from "../files/uploads/uploads.ts";
import { FileVersions } from "../files/workspace/file-versions.ts";
import { copyKeptFile, keepFileOfAgent } from "../files/workspace/kept-files.ts";
import type { AgentEnvironment } from "./agent/agent-driver.ts";
import { NO_CHOICES, type WantedSetting, wantedSettings } from "./agent/chosen-settings.ts";
import type { SettingsEventType } from "./agent/last-settings.ts";
import { MemoryFile } from "./agent/memory-file.ts";
import type { Provisions } from "./agent/provisions.ts";
import { readChoices } from "./agent/read-choices.ts";
import { transcriptFiles } from "./agent/transcript-files.ts";
import type { Approvers } from "./approvers.ts";
import type { AttachmentStore } from "./attached-media.ts";
import type { Checkpoints } from "./git/checkpoints.ts";
import { EarlierConversation } from "./history/earlier-conversation.ts";
import { readTurnId } from "./history/history.ts";
import { upToDateQuery } from "./history/session-query.ts";
import type { AgentHosts } from "./hosting/agent-hosts.ts";
import { hasLeft } from "./leavers/has-left.ts";
import type { SessionLog } from "./log/session-log.ts";
import type { SessionRecord } from "./session-record.ts";
import { SessionRuntime, type SessionRuntimeOptions } from "./session-runtime.ts";
import { setSessionFields } from "./session-store.ts";
import { workspaceOf } from "./workspace-of.ts";

export interface SessionBuilderOptions {
  storage: Storage;
  uploads: Pick<Uploads, "use" | "read" | "withLocalFile">;
  catalogue: AgentCatalogue;
  approvers: Pick<Approvers, "admit">;
  provisions: Pick<Provisions, "collect">;
  checkpoints: Pick<Checkpoints, "beforeTurn" | "afterTurn" | "stop">;
  hosts: Pick<AgentHosts, "own" | "take" | "has" | "discard" | "podium" | "endProcesses" | "processesOf">;
  /** @param agents the catalogue of the tenant */
  creditsFor: (record: SessionRecord, tenantId: string, agents: AgentCatalogue) => TurnCredits;
  now: () => number;
  /** See `SessionRuntimeOptions.onTurn`. */
  onTurn: (tenantId: string, record: SessionRecord, turnId: string) => (outcome: string) => void;
  onLimitExceeded: SessionRuntimeOptions["onLimitExceeded"];
  /** Called when the activity of a session has changed. */
  onActivity: (tenantId: string, session: SessionRuntime) => void;
  /** See `SessionRuntimeOptions.onQueued`. */
  onQueued: (sessionId: string, ...queued: Parameters<SessionRuntimeOptions["onQueued"]>) => void;
  logger: Logger;
}

/** Connects a session to its agent, files and credits. */
export class SessionBuilder {
  readonly #options: SessionBuilderOptions;
  #isDraining = false;
  /** Receives the titles that agents report. */
  onTitle: ((title: string, session: SessionRuntime, tenantId: string) => void) | undefined;
  /** See `RemoteDriverOptions.startInBackground`. */
  onBackgroundCommand: ((session: SessionRuntime, processId: string, command: string) => Promise<BackgroundResult>) | undefined;

  constructor(options: SessionBuilderOptions) {
    this.#options = options;
  }

  /** Lets no session that is built from now on start a turn. */
  drain(): void {
    this.#isDraining = true;
  }

  /** @param isNew whether its log is empty */
  build(
    tenantId: string,
    record: SessionRecord,
    log: SessionLog,
    openTurns: SessionRuntimeOptions["openTurns"] & Pick<OpenTurns, "hasRunTurns">,
    isNew: boolean,
  ): SessionRuntime {
    const { storage, catalogue, checkpoints, hosts, creditsFor, now, onTurn, onActivity, onQueued } = this.#options;
    const { agentType } = record;
    // The agents of a tenant can change while a session is loaded. All of them outlive the gateway.
    const isHosted = !catalogue.entries.has(agentType) || catalogue.outliving(agentType) !== null;
    const entry = async () => (await catalogue.of(tenantId, agentType)).outliving(agentType);
    const agent = catalogue.driven(agentType);
    const logger = this.#options.logger.child({ tenantId, sessionId: record.id });
    const files = new FileVersions(storage, record.id, { isNew, hasRunTurns: openTurns.hasRunTurns, project: record });
    const startInBackground = async (processId: string, command: string) => this.onBackgroundCommand?.(runtime, processId, command);
    const runtime: SessionRuntime = new SessionRuntime({
      record,
      log,
      logger,
      openTurns,
      readLastEvent: isNew ? undefined : (type) => this.#lastEvent(record.id, type),
      isNew,
      findTurn: async (clientTurnId) => readTurnId(await upToDateQuery(this.#options.storage, record.id), clientTurnId),
      endProcesses: () => hosts.endProcesses(record.id),
      credits: async () => {
        const agents = await catalogue.of(tenantId, agentType);
        // The key proxy reserves credits by the price in this entry. An agent host receives it when the agent starts.
        if (!isHosted) agent.entry = agents.entries.get(agentType);
        return creditsFor(record, tenantId, agents);
      },
      hasLeft: (userId) => hasLeft(this.#options.storage, tenantId, userId),
      onTurn: (turnId) => {
        files.noteTurnStart();
        return onTurn(tenantId, record, turnId);
      },
      checkpoints: {
        beforeTurn: (turn, stop) => {
          const taken = checkpoints.beforeTurn(tenantId, runtime, turn, stop);
          const hasProcesses = hosts.processesOf(record.id) !== undefined;
          if ((record.inPlaceFolder === null && !hasProcesses && !runtime.hadProcesses) || turn.startedBy === "agent") return taken;
          runtime.hadProcesses = hasProcesses;
          const stored = files.captureUsersEdits(stop).catch((error: unknown) => logger.warn({ error }, "storing the user's edits failed"));
          return Promise.all([taken, stored]).then(() => undefined);
        },
        afterTurn: (stop) => checkpoints.afterTurn(tenantId, runtime, stop),
        stop: () => checkpoints.stop(runtime),
      },
      onLimitExceeded: this.#options.onLimitExceeded,
      onActivity: (session) => onActivity(tenantId, session),
      onTitle: (title) => this.onTitle?.(title, runtime, tenantId),
      onQueued: (...queued) => onQueued(record.id, ...queued),
      now,
      attachments: this.#attachments(tenantId, record.id, logger),
      admitApprover: (approval) => this.#options.approvers.admit({ ...approval, tenantId, creator: record.createdBy }),
      storeScope: (credentialScope) => storage.transact({ kind: "registry", tenantId }, [setSessionFields(record.id, { credentialScope })]),
      hosting: isHosted ? { hosts, entry, startInBackground, conversation: new EarlierConversation(storage, record.id) } : null,
      driver: {
        agent,
        files,
        pathOf: (hash) => storage.layout.blob(record.id, hash),
        prepareWorkspace: async (signal) => ({
          ...(await this.#prepareWorkspace(tenantId, record, files, signal, logger)),
          chosenSettings: await this.#chosenSettings(runtime, logger),
        }),
        warn: warningsTo(logger),
      },
    });
    if (this.#isDraining) runtime.drain();
    return runtime;
  }

  async #lastEvent(sessionId: string, type: SettingsEventType): Promise<DurableEvent | undefined> {
    const [row] = await this.#options.storage.query<{ json: string }>(
      { kind: "session", sessionId },
      "SELECT json FROM events WHERE type IN (?, ?) ORDER BY seq DESC LIMIT 1",
      [type, type === "usage.updated" ? "session_rewound" : type],
    );
    return row === undefined ? undefined : (JSON.parse(row.json) as DurableEvent);
  }

  /** Rejects if the log cannot be read, so that the agent does not start with its defaults. */
  async #chosenSettings({ lastSettings, record, log }: SessionRuntime, logger: Logger): Promise<WantedSetting[]> {
    const { storage, catalogue } = this.#options;
    await lastSettings.load();
    const until = { epoch: record.epoch, seq: log.committedSeq };
    const choices = lastSettings.mayBeLogged ? await readChoices(storage, record.id, until, warningsTo(logger)) : NO_CHOICES;
    return wantedSettings(choices, (await catalogue.of(log.tenantId, record.agentType)).settings(record.agentType));
  }

  #attachments(tenantId: string, sessionId: string, logger: Logger): AttachmentStore {
    const { storage, uploads } = this.#options;
    return {
      keepFile: (bytes) => keepFileOfAgent(storage.layout, sessionId, bytes, warningsTo(logger)),
      useUpload: (fileId, userId) => uploads.use(tenantId, fileId, { userId, sessionId }),
      readUpload: (file) => buffer(uploads.read(tenantId, file)),
      keepUpload: (file) => uploads.withLocalFile(tenantId, file, (path) => copyKeptFile(storage.layout, sessionId, file.hash, path)),
    };
  }

  async #prepareWorkspace(
    tenantId: string,
    session: SessionRecord,
    files: FileVersions,
    signal: AbortSignal,
    logger: Logger,
  ): Promise<AgentEnvironment> {
    const { provisions, storage } = this.#options;
    const { id: sessionId } = session;
    const { layout } = storage;
    const workspace = workspaceOf(layout, session);
    await mkdir(layout.workspace(sessionId), { recursive: true });
    const filesPlaced = (folder: string) => files.captureBaseline(folder, signal);
    const provided = await provisions.collect({ tenantId, session, workspace, filesPlaced, signal });
    // Without a baseline, the first turn reports the files as created.
    await files.prepareForAgent(signal).catch((error: unknown) => logger.warn({ error }, "storing the first versions of files failed"));
    return {
      sessionId,
      tenantId,
      provisions: provided,
      workspace,
      signal,
      memory: new MemoryFile(layout, sessionId),
      transcripts: transcriptFiles(layout, sessionId),
      conversation: new EarlierConversation(storage, sessionId),
      keepFile: (bytes) => keepFileOfAgent(layout, sessionId, bytes, warningsTo(logger)),
      warn: warningsTo(logger),
    };
  }
}

/** Logs the warnings of code that also runs in an agent host, where it sends them to the gateway as messages. */
function warningsTo(logger: Logger): (message: string, error: unknown) => void {
  return (message, error) => logger.warn({ error }, message);
}
