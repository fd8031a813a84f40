import type { McpServer } from "@agentclientprotocol/sdk";
import type { RunTurnReceived } from "../../generated/gateway/handlers.ts";
import type { DurableEventBody } from "../../generated/gateway/serializers.ts";
import type { AgentCommand, ModelUsage, QueuedTurn, StateSnapshot, TurnUsage } from "../../generated/gateway/types.ts";
import type { AgentSettings } from "../agents/runtime/agent-settings.ts";
import { type CreditNeed, TurnCharges, type TurnCredits } from "../billing/turn-charges.ts";
import type { Logger } from "../core/observability/logger.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import type { OpenTurns } from "../core/storage/session-database.ts";
import type { FileVersions } from "../files/workspace/file-versions.ts";
import type { FileSave, SaveResult } from "../files/workspace/save-file.ts";
import { type Activity, activityOf } from "./activity/session-activity.ts";
import { AgentDriver, type AgentDriverOptions } from "./agent/agent-driver.ts";
import { LastSettings, type ReadLastEvent } from "./agent/last-settings.ts";
import type { SessionDriver } from "./agent/session-driver.ts";
import { TurnHosts } from "./agent/turn-hosts.ts";
import { AgentControl } from "./agent-control.ts";
import type { AdmitApprover } from "./approvers.ts";
import type { AttachmentStore } from "./attached-media.ts";
import { CredentialScopeGuard } from "./credential-scope.ts";
import { EffectRunner, type EffectRunnerOptions } from "./effect-runner.ts";
import type { FormerAgent } from "./hosting/agent-hosts.ts";
import { type ContinuedTurn, continuedState, passOn } from "./hosting/continue-session.ts";
import { RemoteDriver, type RemoteDriverOptions } from "./hosting/remote-driver.ts";
import type { Subscriber } from "./log/broadcaster.ts";
import type { SessionLog } from "./log/session-log.ts";
import { sessionArchived } from "./session-archived.ts";
import { SessionLoop, type SessionLoopOptions } from "./session-loop.ts";
import { SessionNaming } from "./session-naming.ts";
import { sessionNotFound } from "./session-not-found.ts";
import { SessionProjection } from "./session-projection.ts";
import { type CredentialScope, type SessionRecord, toSession } from "./session-record.ts";
import { snapshotOf } from "./state/active-turn.ts";
import { isDown } from "./state/agent-steps.ts";
import type { OpenTurn, ReadTurn } from "./state/open-turn.ts";
import { type Input, resume } from "./state/session-machine.ts";
import { endForkedTurn, recover } from "./state/session-recovery.ts";
import { type ClosingReason, initialState, type SessionState } from "./state/session-state.ts";
import { turnsBefore } from "./state/turn-admission.ts";
import { TurnControl } from "./turn-control.ts";
import { type AcceptTerms, type TurnAcceptance, TurnIntake } from "./turn-intake.ts";
import { TurnQueue, toQueuedTurn } from "./turn-queue.ts";

export interface SessionRuntimeOptions {
  record: SessionRecord;
  log: SessionLog;
  logger: Logger;
  /** Turns that had not ended when the session was loaded. */
  openTurns: Pick<OpenTurns, "queued" | "withdrawn" | "hadTurns">;
  /** Reads the agent's last settings from the log; undefined for a new session. */
  readLastEvent: ReadLastEvent | undefined;
  /** Whether the session was created with an empty log, instead of being loaded. */
  isNew: boolean;
  /** Looks up a turn in the log by its `clientTurnId`. */
  findTurn: (clientTurnId: string) => Promise<string | undefined>;
  /** Called when a turn starts. Returns a callback for its end, which is called with `ok`, `stopped` or an error code. */
  onTurn: (turnId: string) => (outcome: string) => void;
  driver: Pick<AgentDriverOptions, "agent" | "prepareWorkspace" | "pathOf" | "warn"> & {
    files: Pick<FileVersions, "captureAll" | "captureOne" | "captureBaseline" | "hasRunTurns" | "restore" | "save" | "unrecordedPaths">;
  };
  /** See `Checkpoints`. */
  checkpoints: Pick<EffectRunnerOptions, "beforeTurn"> & { afterTurn(stop: AbortSignal): Promise<void>; stop(): Promise<void> };
  /** Access to the agent hosts; null for agents that end with the gateway. */
  hosting: Pick<RemoteDriverOptions, "hosts" | "entry" | "conversation" | "startInBackground"> | null;
  /** See `AgentHosts.endProcesses`. */
  endProcesses: () => Promise<void>;
  credits: () => Promise<TurnCredits>;
  hasLeft: EffectRunnerOptions["hasLeft"];
  onLimitExceeded: SessionLoopOptions["onLimitExceeded"];
  /** Called when the activity of the session has changed. */
  onActivity: (session: SessionRuntime) => void;
  /** Called when the agent reports a title. */
  onTitle: (title: string) => void;
  /** Called when a turn has joined the queue. `sender` knows it already. */
  onQueued: (turn: QueuedTurn, position: number, sender: Subscriber | null) => void;
  attachments: AttachmentStore;
  admitApprover: AdmitApprover;
  storeScope: (scope: CredentialScope) => Promise<unknown>;
  now: () => number;
}

/** A session in memory: connects its parts, and leads it from loading or recovery to closing. */
export class SessionRuntime {
  readonly record: SessionRecord;
  readonly log: SessionLog;
  readonly queue: TurnQueue;
  readonly turn: TurnControl;
  readonly agent: AgentControl;
  readonly naming: SessionNaming;
  readonly scope: CredentialScopeGuard;
  /** The settings that the agent reported last, for clients. */
  readonly lastSettings: LastSettings;
  /** Number of requests that have found the session and may still change it. It stays in memory, and with this gateway, meanwhile. */
  runningRequests = 0;
  /** Resolves when the session is deleted. Null if nobody deletes it. */
  deletion: Promise<void> | null = null;
  /** Resolves when the events of `recover` are committed, or delayed by a full disk. Null from then on, and if there are none. */
  recovering: Promise<void> | null = null;
  /** Whether a terminal may have changed files since the last turn has begun. */
  hadProcesses = false;
  readonly #options: SessionRuntimeOptions;
  readonly #driver: SessionDriver;
  readonly #projection: SessionProjection;
  readonly #intake: TurnIntake;
  readonly #loop: SessionLoop;
  readonly #effects: EffectRunner;
  readonly #charges: TurnCharges;
  #mcpServers: readonly McpServer[] = [];
  readonly #hosts = new TurnHosts((turnId) => this.#driver.clientChanged?.(turnId));
  /** Resolves when a change between two turns is complete; null if there is none. */
  #change: Promise<void> | null = null;

  constructor(options: SessionRuntimeOptions) {
    this.#options = options;
    this.record = options.record;
    this.log = options.log;
    this.#charges = new TurnCharges({
      credits: options.credits,
      onUnfunded: (turnId, { code, message }) => this.#loop.dispatch({ kind: "revoke", turnId, code, message }),
      log: options.logger,
    });
    this.#projection = new SessionProjection(options.record, options.onTurn);
    const { queued, withdrawn, hadTurns } = options.openTurns;
    this.lastSettings = new LastSettings(options.readLastEvent, options.logger);
    this.#loop = new SessionLoop(initialState(options.record.status, queued, options.record.archived ? "archived" : null, withdrawn), {
      log: options.log,
      projection: this.#projection,
      lastSettings: this.lastSettings,
      charges: this.#charges,
      onLimitExceeded: options.onLimitExceeded,
      onActivity: () => options.onActivity(this),
      onEffects: (effects) => this.#effects.run(effects),
      now: options.now,
    });
    this.naming = new SessionNaming(options.record, hadTurns);
    this.scope = new CredentialScopeGuard(options.record, options.storeScope);
    this.turn = new TurnControl(this.#loop, options.log, this.#hosts, options.admitApprover);
    for (const { turnId } of queued) this.#hosts.open(turnId);
    this.queue = new TurnQueue({
      state: () => this.#loop.state,
      log: options.log,
      dispatch: (input) => this.#loop.dispatch(input),
      releaseForeignHost: (turnId, userId) => this.turn.releaseForeignHost(turnId, userId),
    });
    this.#intake = new TurnIntake({
      state: () => this.#loop.state,
      log: options.log,
      charges: this.#charges,
      hosts: this.#hosts,
      isNew: options.isNew,
      findTurn: options.findTurn,
      now: options.now,
      attachments: options.attachments,
      change: () => this.#change,
      begin: (turn) => this.#loop.dispatch({ kind: "accepted", turn }),
    });
    const { files } = options.driver;
    const driver = {
      ...options.driver,
      files: {
        captureOne: (path) => files.captureOne(path),
        async captureAll(stop, report) {
          const checkpoint = options.checkpoints.afterTurn(stop);
          const capturing = files.captureAll(stop, report).finally(() => checkpoint);
          // The end of the turn follows.
          options.log.deferCommit(capturing);
          await capturing;
        },
      } satisfies AgentDriverOptions["files"],
      log: options.log,
      report: (input: Input) => this.#loop.dispatch(input),
      state: () => this.#loop.state,
      mcpServers: () => this.#mcpServers,
      hostOf: (turnId: string) => this.#hosts.of(turnId),
      whenFunded: (turnId: string, next?: ModelUsage) => this.#charges.whenFunded(turnId, next),
      cover: (turnId: string, need: CreditNeed) => this.#charges.cover(turnId, need),
    };
    this.#driver = options.hosting === null ? new AgentDriver(driver) : new RemoteDriver({ ...driver, ...options.hosting });
    this.agent = new AgentControl(this.#loop, options.log, this.#driver, options.admitApprover);
    this.#effects = new EffectRunner({
      loop: this.#loop,
      log: options.log,
      driver: this.#driver,
      charges: this.#charges,
      hosts: this.#hosts,
      beforeTurn: options.checkpoints.beforeTurn,
      hasLeft: options.hasLeft,
      access: options.record,
      onTitle: options.onTitle,
      logger: options.logger,
    });
  }

  get state(): SessionState {
    return this.#loop.state;
  }

  /** The agent's latest settings; null if no agent has reported any since the session was loaded. */
  get settings(): AgentSettings | null {
    return this.#loop.state.settings;
  }

  /** The latest commands that the agent has reported. */
  get commands(): readonly AgentCommand[] {
    return this.#loop.state.commands;
  }

  /** MCP servers for the next start of the agent. Kept in memory only, as they may contain secrets. */
  set mcpServers(servers: readonly McpServer[]) {
    this.#mcpServers = servers;
  }

  /** Whether the agent runs in a process that outlives the gateway. */
  get outlivesGateway(): boolean {
    return this.#options.hosting !== null;
  }

  /** Whether a turn started by a user is running, queued or being recorded, or the session is changed between two turns. */
  get isBusy(): boolean {
    const { active } = this.#loop.state;
    const ofAgent = active?.turn.startedBy === "agent" ? 1 : 0;
    return this.#change !== null || turnsBefore(this.#loop.state, this.#intake.recording) > ofAgent;
  }

  /** Whether the session can be dropped from memory without losing state. */
  get canUnload(): boolean {
    return this.#loop.state.queue.length === 0 && this.runningRequests === 0 && this.isSettled;
  }

  /** Whether nothing runs, and everything is committed, including the queued turns. */
  get isSettled(): boolean {
    const idle = isDown(this.#loop.state) && this.#loop.state.active === null;
    return idle && this.#change === null && this.#intake.recording === 0 && this.log.committedSeq === this.log.lastSeq;
  }

  /** See `TurnCharges.priced`. */
  priced(turnId: string, usage: TurnUsage): Promise<TurnUsage> {
    return this.#charges.priced(turnId, usage);
  }

  /** Ends the turn that a restart of the gateway interrupted. */
  recover(interrupted: OpenTurn | null): void {
    const step = recover(this.#loop.state, interrupted);
    this.#loop.apply(step);
    if (step.events.length === 0) return;
    const end = () => {
      this.recovering = null;
    };
    this.recovering = this.log.whenPersisted().then(end, end);
  }

  /**
   * Continues with the agent of a former gateway, and with the turn that it was running.
   *
   * @param former null if the gateway ended before it had started the agent
   */
  async continue(former: FormerAgent | null, turn: ContinuedTurn | null): Promise<void> {
    await this.lastSettings.load();
    this.#loop.continueFrom(continuedState(this.#loop.state, former?.agent ?? null, turn, this.lastSettings.current));
    if (turn !== null) {
      const { turnId } = turn.turn;
      this.#hosts.open(turnId);
      this.#projection.resume(turnId, turn.requests);
      const charging = this.#charges.resume(turn.turn, turn.usage);
      await charging.catch((error: unknown) => this.#options.logger.warn({ error }, "reserving credits failed"));
      if (this.#loop.state.active?.phase !== "starting") this.#charges.prompted(turnId, turn.turn.startedBy === "agent");
    }
    if (former === null) {
      void this.#driver.activate();
    } else if (this.#driver instanceof RemoteDriver) {
      this.#driver.resume(former);
      passOn(this.#driver, this.#loop.state, former.agent, turn);
    }
  }

  /** Ends the turn that was open at the event from which this session was forked. */
  endForkedTurn(cut: ReadTurn | null): void {
    this.#loop.apply(endForkedTurn(this.#loop.state, cut));
  }

  /** Starts the turns that were queued when the session was loaded. */
  resume(): void {
    this.#loop.apply(resume(this.#loop.state, this.#options.now()));
  }

  /**
   * Accepts a turn. Resolves once the turn is recorded.
   *
   * @param sender connection that learns from the reply that the turn is queued
   */
  async accept(
    request: RunTurnReceived,
    userId: string,
    sender: Subscriber | null = null,
    terms: AcceptTerms = {},
  ): Promise<TurnAcceptance> {
    const acceptance = await this.#intake.accept(request, userId, terms);
    const begin = () => {
      acceptance.begin();
      const position = acceptance.duplicate ? 0 : this.queue.positionOf(acceptance.turnId);
      const turn = this.#loop.state.queue[position - 1];
      if (turn !== undefined) this.#options.onQueued(toQueuedTurn(turn), position, sender);
    };
    return { ...acceptance, begin };
  }

  /**
   * Changes the session while no turn is running. Turns that are accepted in the meantime start afterwards.
   *
   * @param withoutAgent whether the agent is shut down first
   * @throws GatewayError SESSION_NOT_FOUND, SESSION_ARCHIVED, TURN_IN_PROGRESS
   */
  async betweenTurns(withoutAgent: boolean, change: () => Promise<void>): Promise<void> {
    this.assertBetweenTurns();
    await this.#runChange(withoutAgent, change);
  }

  /** Like `betweenTurns`, but also while a turn runs. Waits for other changes. @throws GatewayError SESSION_NOT_FOUND, SESSION_ARCHIVED */
  async besideTurns(change: () => Promise<void>): Promise<void> {
    while (this.#change !== null) await this.#change;
    this.assertChangeable();
    await this.#runChange(false, change);
  }

  async #runChange(withoutAgent: boolean, change: () => Promise<void>): Promise<void> {
    this.log.assertNotStalled();
    const complete = Promise.withResolvers<void>();
    this.#change = complete.promise;
    try {
      if (withoutAgent) await this.close("rewound");
      await change();
    } finally {
      this.#change = null;
      if (this.#loop.state.closing === "rewound") this.reopen();
      complete.resolve();
    }
  }

  /** @throws GatewayError SESSION_NOT_FOUND, SESSION_ARCHIVED */
  assertChangeable(): void {
    // A change would create the folder of the session again.
    if (this.deletion !== null) throw sessionNotFound(this.record.id);
    if (this.record.archived) throw sessionArchived();
  }

  /** Checks that the session can be changed now. @throws GatewayError SESSION_NOT_FOUND, SESSION_ARCHIVED, TURN_IN_PROGRESS */
  assertBetweenTurns(): void {
    this.assertChangeable();
    if (this.isBusy || this.#loop.state.active !== null) {
      throw new GatewayError("TURN_IN_PROGRESS", "A turn is running or queued. Wait for its end, or stop it.");
    }
  }

  /** Appends events that are not part of a turn. */
  append(events: readonly DurableEventBody[]): void {
    for (const event of events) {
      this.#projection.apply(event, this.log.append(event));
      this.lastSettings.apply(event);
    }
  }

  /**
   * Records that another program than the agent has placed, changed or removed files in a folder of the workspace (`""` for the whole), so
   * that no turn reports them as its own changes.
   */
  filesPlaced(folder: string): Promise<void> {
    return this.#options.driver.files.captureBaseline(folder);
  }

  /** Records that a clone has filled the workspace. Before the first turn, the start of the agent reads all files anyway. */
  async cloned(stop: AbortSignal): Promise<void> {
    const { files } = this.#options.driver;
    if (files.hasRunTurns) await files.captureBaseline("", stop);
  }

  /** Restores files of the workspace. See `FileVersions`. */
  restoreFiles(...restore: Parameters<FileVersions["restore"]>): Promise<void> {
    return this.#options.driver.files.restore(...restore);
  }

  /** Saves a user's content as a file of the workspace, and appends the events. See `FileVersions`. */
  saveFile(save: FileSave, userId: string): Promise<SaveResult> {
    const turnId = () => this.#loop.state.active?.turn.turnId;
    return this.#options.driver.files.save(save, {
      isInTurn: () => turnId() !== undefined,
      changed: (change) => this.append([{ type: "file_changed", turnId: turnId() ?? "", ...change }]),
      saved: (file) => this.append([{ type: "file_saved", ...file, userId }]),
    });
  }

  /** Returns the files of the workspace that differ from their newest version. */
  unrecordedFiles(): Promise<string[]> {
    return this.#options.driver.files.unrecordedPaths();
  }

  /** Shuts down an idle agent. No-op while the agent is starting or a turn is running or queued. */
  closeIdleAgent(): void {
    if (!this.isBusy) this.#loop.dispatch({ kind: "idle" });
  }

  /** Returns the complete answer of the next turn that ends; null if it does not complete. */
  nextAnswer(): Promise<string | null> {
    return this.#loop.nextAnswer();
  }

  /** Closes the session: ends its turn and shuts down its agent. Resolves when the agent has exited. */
  async close(reason: ClosingReason): Promise<void> {
    while (this.#change !== null && reason !== "rewound") await this.#change;
    // Only a shutdown lets the turn continue.
    const flushing = this.#driver.flush(reason !== "shutdown");
    if (flushing !== undefined) await flushing;
    this.#loop.dispatch({ kind: "close", reason });
    while (!isDown(this.#loop.state)) await this.#loop.nextStatusChange();
    if (reason !== "rewound") await this.#options.checkpoints.stop();
    // A change of settings closes the session as a rewind does, and the next gateway may continue after a shutdown.
    if (reason !== "rewound" && reason !== "shutdown") await this.endProcesses();
  }

  /** Ends the terminals of the session. Never rejects. */
  endProcesses(): Promise<void> {
    return this.#options.endProcesses();
  }

  /** Starts no further turn. Queued turns wait for the next gateway. */
  drain(): void {
    this.#loop.dispatch({ kind: "drain" });
  }

  /** Resolves when no turn is running. */
  async whenNoTurnRuns(): Promise<void> {
    while (this.#loop.state.active !== null) await this.nextAnswer();
  }

  /** Reopens a closed session, for example after it was unarchived. */
  reopen(): void {
    this.#loop.dispatch({ kind: "reopen" });
  }

  /**
   * The session as of `lastSeq`, which may not be committed yet. Wait until it is before sending the snapshot to a client. Load
   * `lastSettings` before.
   */
  snapshot(): Omit<StateSnapshot, "type" | "ref" | "resume" | "replayFrom" | "participants"> {
    const { active } = this.#loop.state;
    const { context } = this.lastSettings;
    return {
      session: toSession(this.record),
      epoch: this.record.epoch,
      lastSeq: this.log.lastSeq,
      activeTurn: active === null ? null : snapshotOf(active, Date.now()),
      pendingRequests: this.#projection.pendingRequests,
      queuedTurns: this.queue.turns,
      settings: this.lastSettings.current,
      ...(context === undefined ? {} : { context }),
    };
  }

  /** The activity of the session as of the last event, which may not be committed yet. */
  activity(): Activity {
    return activityOf(toSession(this.record), this.#loop.state, this.#projection.allRequests, this.#projection.failure);
  }
}
