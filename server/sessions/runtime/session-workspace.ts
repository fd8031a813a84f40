import type { AgentLaunchSettings, AgentLogLevel } from "../../agents/runtime/agent-runtime.ts";
import type { Logger } from "../../core/observability/logger.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { keepFileOfAgent } from "../../files/workspace/kept-files.ts";
import { FileEditor, type SaveReport } from "../../files/workspace/versions/file-editor.ts";
import type { CaptureReport, FileChange, FileVersions } from "../../files/workspace/versions/file-versions.ts";
import type { FileSave, SaveResult } from "../../files/workspace/versions/save-file.ts";
import { createWorkspace } from "../../files/workspace/workspace.ts";
import type { AgentEnvironment } from "../agent/agent-driver.ts";
import { MemoryFile, transcriptFiles } from "../agent/agent-files.ts";
import { mergeLaunchSettings } from "../agent/launch-settings.ts";
import { NO_CHOICES, type WantedSetting, wantedSettings } from "../agent/settings/chosen-settings.ts";
import type { LastSettings } from "../agent/settings/last-settings.ts";
import { readChoices } from "../agent/settings/read-choices.ts";
import type { TakenCheckpoint } from "../git/checkpoint.ts";
import { readingOf } from "../git/checkpoint-files.ts";
import type { CheckpointedSession } from "../git/checkpoints.ts";
import { discardNote, lossNote, unreportedDiscards } from "../history/discards.ts";
import { EarlierConversation } from "../history/earlier-conversation.ts";
import { countMessagesBefore, readConversationStart, upToDateQuery } from "../history/history.ts";
import { summaryNote } from "../history/summaries.ts";
import { SetupFiles } from "../reduction/setup-files.ts";
import { workspaceOf } from "../session-record.ts";
import type { SessionServices } from "../session-services.ts";
import type { SessionLoop } from "./session-loop.ts";

const LOSS_OF_CHANGE = "SELECT 1 FROM events WHERE seq > ? AND type = 'files_lost' AND json ->> 'afterSeq' < ? LIMIT 1";

export interface SessionWorkspaceOptions {
  readonly services: SessionServices;
  readonly session: CheckpointedSession & {
    hadProcesses: boolean;
    mayHaveDiscards: boolean;
    readonly mayBeCleared: boolean;
    readonly isHeld: boolean;
    assertPlaced(): void;
  };
  readonly loop: SessionLoop;
  readonly files: FileVersions;
  readonly lastSettings: LastSettings;
  readonly logger: Logger;
}

/** The files of a session: restores and edits them, prepares them for its agent, and records them before and after each turn. */
export class SessionWorkspace {
  readonly #options: SessionWorkspaceOptions;
  readonly #session: SessionWorkspaceOptions["session"];
  readonly #folders: SessionServices["storage"]["files"]["sessions"];
  readonly #editor: FileEditor;
  /** ID of the last turn whose files were captured. */
  #captured: string | undefined;
  /** Sequence number of the last `files_unstored` since the session was loaded. */
  #warnedSeq: number | undefined;

  constructor(options: SessionWorkspaceOptions) {
    this.#options = options;
    this.#session = options.session;
    this.#folders = options.services.storage.files.sessions;
    this.#editor = new FileEditor(options.files);
  }

  /** Whether the agent has finished, and only the last event of its turn is missing. */
  get isEndingTurn(): boolean {
    return this.#captured !== undefined && this.#captured === this.#session.state.active?.turn.turnId;
  }

  /** Reports that the session's folder may have changed. */
  touchFolder(): void {
    this.#folders.touch(this.#session.record.id);
  }

  /** Whether `restoreFolder` has anything to do. */
  get lacksFolder(): boolean {
    return this.#session.isHeld || this.#folders.isMissing(this.#session.record.id);
  }

  /** See `SessionFiles.restore`. @throws GatewayError OWNER_UNAVAILABLE, OBJECTS_UNAVAILABLE */
  restoreFolder(): Promise<void> | null {
    this.#session.assertPlaced();
    return this.#folders.restore(this.#session.record.id);
  }

  /**
   * Records that another program than the agent has placed, changed or removed files in a folder of the workspace (`""` for the whole), so
   * that no turn reports them as its own changes.
   */
  filesPlaced(folder: string): Promise<void> {
    return this.#options.files.captureBaseline(folder);
  }

  /** See `ReducedWorkspaces.restore`. */
  async restore(): Promise<void> {
    if (this.lacksFolder) await this.restoreFolder();
    return this.#options.services.workspaces.restore(this.#session.log.tenantId, this.#session.record);
  }

  /** See `SessionFiles.store`. */
  storeFolder(): Promise<void> {
    return this.#folders.store(this.#session.log.tenantId, this.#session.record.id);
  }

  /** See `SessionFiles.storeOrWarn`. */
  storeOrWarn(stop?: AbortSignal): Promise<void> | null {
    return this.#folders.storeOrWarn(this.#session.record.id, stop);
  }

  /** Resolves when an earlier change may be acknowledged again; to false if it was lost with a disk. @param seq that of its last event */
  async confirmChange(seq: number): Promise<boolean> {
    const query = await upToDateQuery(this.#options.services.storage, this.#session.record.id);
    if ((await query(LOSS_OF_CHANGE, [seq, seq])).length > 0) return false;
    await this.storeOrWarn();
    return true;
  }

  /** See `UnstoredListener`. */
  async reportUnstored(isUnstored: boolean, isAwaited: boolean): Promise<void> {
    const { record, log, deletion } = this.#session;
    const needsEvent = isUnstored !== (record.hasUnstoredFiles ?? false) || (isAwaited && this.#warnedSeq !== log.lastSeq);
    if (deletion !== null || !(needsEvent || isAwaited)) return;
    try {
      if (needsEvent) this.#session.append([{ type: isUnstored ? "files_unstored" : "files_stored" }]);
      if (isUnstored) this.#warnedSeq = log.lastSeq;
      if (isAwaited) await log.whenPersisted();
    } catch (error) {
      this.#options.logger.warn({ error }, "reporting the state of files failed");
    }
  }

  /** Records that a clone has filled the workspace. Before the first turn, the start of the agent reads all files anyway. */
  async cloned(stop: AbortSignal): Promise<void> {
    if (this.#options.files.hasRunTurns) await this.#options.files.captureBaseline("", stop);
  }

  get hasRunTurns(): boolean {
    return this.#options.files.hasRunTurns;
  }

  /** Restores files of the workspace. See `FileEditor`. */
  restoreFiles(...restore: Parameters<FileEditor["restore"]>): Promise<void> {
    return this.#editor.restore(...restore);
  }

  /** Saves a user's content as a file of the workspace, and appends the events. See `FileEditor`. */
  saveFile(save: FileSave, userId: string): Promise<SaveResult> {
    const turnId = () => this.#session.state.active?.turn.turnId;
    const report: SaveReport = {
      isInTurn: () => turnId() !== undefined,
      changed: (change) => this.#session.append([{ type: "file_changed", turnId: turnId() ?? "", ...change }]),
      saved: (file) => this.#session.append([{ type: "file_saved", ...file, userId }]),
    };
    return new SetupFiles(this.#options.services.storage.layout, this.#session.record.id).saving(() => this.#editor.save(save, report));
  }

  /** Returns the files of the workspace that differ from their newest version. @param present a checkpoint of its present state */
  unrecordedFiles(present: TakenCheckpoint | null): Promise<string[]> {
    return this.#options.files.unrecordedPaths(readingOf(present));
  }

  /** Creates the workspace, and collects all that the agent starts with. */
  async prepare(signal: AbortSignal): Promise<AgentEnvironment> {
    const { services, session, loop, files, logger } = this.#options;
    const { storage, launchSettings } = services;
    const { layout } = storage;
    const { tenantId, id: sessionId } = session.log;
    const workspace = workspaceOf(layout, session.record);
    await storage.files.sessions.restore(sessionId);
    await createWorkspace(layout, sessionId);
    const filesPlaced = (folder: string) => files.captureBaseline(folder, signal);
    const report = (elapsedMs: number, output?: string) => loop.dispatch({ kind: "starting", elapsedMs, ...omitUndefined({ output }) });
    const { isPrepared } = loop.state;
    const provided = await launchSettings.collect({
      tenantId,
      session: session.record,
      workspace,
      filesPlaced,
      signal,
      report,
      isPrepared,
    });
    services.checkpoints.besideStart(tenantId, session);
    // Without a baseline, the first turn reports the files as created.
    await files.prepareForAgent(signal).catch((error: unknown) => logger.warn({ error }, "storing the first versions of files failed"));
    const warn = (message: string, error: unknown, level: AgentLogLevel = "warn") => logger[level]({ error }, message);
    return {
      sessionId,
      tenantId,
      launchSettings: mergeLaunchSettings(provided, await this.#ofEarlierConversations()),
      workspace,
      signal,
      memory: new MemoryFile(layout, sessionId),
      transcripts: transcriptFiles(layout, sessionId),
      conversation: new EarlierConversation(storage, sessionId),
      keepFile: (bytes) => keepFileOfAgent(layout, sessionId, bytes, warn),
      warn,
      chosenSettings: await this.#chosenSettings(),
    };
  }

  /**
   * Takes the checkpoint before a turn, and stores what users have edited since the last one. Resolves to the turn as the agent gets
   * it, when it may; null if it may at once.
   */
  beforeTurn(turn: AcceptedTurn, stop: AbortSignal): Promise<AcceptedTurn> | null {
    this.#captured = undefined;
    const expected = this.#folders.expectChanges(this.#session.record.id);
    const recorded = this.#recordStart(turn, stop);
    if (expected === null || turn.startedBy === "agent") return recorded;
    // Only a repository has discards, but any workspace can have lost files.
    return Promise.all([recorded, expected]).then(([prepared]) => this.#withDiscards(prepared ?? turn));
  }

  #recordStart(turn: AcceptedTurn, stop: AbortSignal): Promise<AcceptedTurn> | null {
    const { services, session, files, logger } = this.#options;
    const { record, log } = session;
    const taking = services.checkpoints.beforeTurn(log.tenantId, session, turn, stop);
    const warn = (error: unknown) => logger.warn({ error }, "storing the versions before a turn failed");
    const storeStart = () => files.storeTurnStart(turn.turnId, log.lastSeq)?.catch(warn);
    if (turn.startedBy === "agent") {
      void storeStart();
      return null;
    }
    const hasProcesses = services.hosts.processesOf(record.id) !== undefined;
    const hasUsersEdits = record.inPlaceFolder !== null || hasProcesses || session.hadProcesses;
    session.hadProcesses = hasProcesses;
    return Promise.resolve(taking)
      .then((taken) => files.beforeTurn(readingOf(taken), hasUsersEdits, stop))
      .catch(warn)
      .then(storeStart)
      .then(() => (taking === null ? turn : this.#withDiscards(turn)));
  }

  /** Informs the agent of the changes that users have discarded since its last prompt, and of lost files. Never rejects. */
  async #withDiscards(turn: AcceptedTurn): Promise<AcceptedTurn> {
    const { services, session, logger } = this.#options;
    // Agents expect a command at the start of the prompt.
    if (!session.mayHaveDiscards || turn.text.startsWith("/")) return turn;
    try {
      const query = await upToDateQuery(services.storage, session.record.id);
      const notes = [discardNote(await unreportedDiscards(query, turn.turnId)), await lossNote(query, turn.turnId)];
      session.mayHaveDiscards = false;
      return { ...turn, text: [...notes.filter((note) => note !== null), turn.text].join("\n\n") };
    } catch (error) {
      logger.warn({ error }, "reading the discards failed");
      return turn;
    }
  }

  /** Stores the version of a file that the agent has written during a turn. */
  captureOne(path: string): Promise<FileChange | null> {
    return this.#options.files.captureOne(path);
  }

  /** Takes the checkpoint at the end of a turn, stores the versions of all files that the turn has changed, and waits for the bucket. */
  async captureAll(stop: AbortSignal, report: CaptureReport): Promise<void> {
    const { services, session } = this.#options;
    const turnId = session.state.active?.turn.turnId;
    const checkpoint = services.checkpoints.afterTurn(session.log.tenantId, session, stop);
    const capturing = this.#captureVersions(stop, report, checkpoint).finally(() => checkpoint);
    // The end of the turn follows.
    session.log.deferCommit(capturing);
    await capturing.finally(() => {
      this.#captured = turnId;
      return this.storeOrWarn(stop);
    });
  }

  /** Also reports a failure as skipped files, so that the turn does not seem to have changed nothing. */
  async #captureVersions(stop: AbortSignal, report: CaptureReport, checkpoint: Promise<TakenCheckpoint | null>): Promise<void> {
    await this.#options.files.captureAll(stop, report, checkpoint.then(readingOf)).catch((error: unknown) => {
      report.skipped({ reason: stop.aborted ? "stopped" : "storage", count: 1 });
      throw error;
    });
  }

  /** Records the files before the agent works in a terminal. */
  async beforeTerminal(processId: string): Promise<void> {
    const { services, session, files } = this.#options;
    const taken = await services.checkpoints.take(session.log.tenantId, session).catch(() => null);
    await files.beforeTurn(readingOf(taken), true, new AbortController().signal);
    await files.storeTurnStart(processId, session.log.lastSeq);
  }

  /** Records the changes since `beforeTerminal`: as those of a turn, or without one as edits of the user. Never rejects. */
  async afterTerminal(processId: string, turnId: string | undefined): Promise<void> {
    const { services, session, files, logger } = this.#options;
    const { signal } = new AbortController();
    session.hadProcesses = true;
    try {
      if (turnId === undefined) return void (await services.checkpoints.take(session.log.tenantId, session));
      await files.continueTurn(processId);
      const taken = await services.checkpoints.afterTurn(session.log.tenantId, session, signal, turnId);
      const report: CaptureReport = {
        changed: (change) => session.append([{ type: "file_changed", turnId, ...change }]),
        skipped: (skipped) => session.append([{ type: "files_skipped", turnId, ...skipped }]),
      };
      await this.#captureVersions(signal, report, Promise.resolve(taken));
    } catch (error) {
      logger.warn({ error }, "storing file versions failed");
    }
  }

  /** Returns what the agent gets of the conversations before its own. Never rejects. */
  async #ofEarlierConversations(): Promise<Partial<AgentLaunchSettings>> {
    const { services, session, logger } = this.#options;
    if (!session.mayBeCleared) return {};
    try {
      const query = await upToDateQuery(services.storage, session.record.id);
      const start = await readConversationStart(query);
      if (start === null) return {};
      const instructions = start.summary === undefined ? "" : summaryNote(start.summary);
      return { instructions, clearedMessages: await countMessagesBefore(query, start.seq) };
    } catch (error) {
      logger.warn({ error }, "reading the start of a conversation failed");
      return {};
    }
  }

  /** Rejects if the log cannot be read, so that the agent does not start with its defaults. */
  async #chosenSettings(): Promise<WantedSetting[]> {
    const { services, session, lastSettings, logger } = this.#options;
    const { record, log } = session;
    await lastSettings.load();
    const until = { epoch: record.epoch, seq: log.committedSeq };
    const choices = lastSettings.mayBeLogged ? await readChoices(services.storage, record.id, until, logger) : NO_CHOICES;
    return wantedSettings(choices, (await services.catalogues.of(log.tenantId, record.agentType)).settings(record.agentType));
  }
}
