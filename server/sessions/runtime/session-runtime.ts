import type { McpServer } from "@agentclientprotocol/sdk";
import type { RunTurnReceived } from "../../../generated/gateway/handlers.ts";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import type { AgentCommand, StateSnapshot } from "../../../generated/gateway/types.ts";
import { withTimeout } from "../../../packages/async/timeout.ts";
import type { BackgroundResult } from "../../agents/runtime/agent-runtime.ts";
import type { AgentSettings } from "../../agents/runtime/agent-settings.ts";
import { TurnCharges } from "../../billing/turn-charges.ts";
import type { FileActivity } from "../../core/storage/file-store/session-files.ts";
import type { OpenTurns } from "../../core/storage/projections/session-database.ts";
import { FileVersions } from "../../files/workspace/versions/file-versions.ts";
import { LastSettings } from "../agent/settings/last-settings.ts";
import { TurnHosts } from "../agent/turn-hosts.ts";
import { CredentialScopeGuard } from "../credential-scope.ts";
import { assertPlaced, sessionArchived, sessionChanging, sessionInTerminal, sessionNotFound, turnInProgress } from "../errors.ts";
import { CheckpointFiles } from "../git/checkpoint-files.ts";
import type { Subscriber } from "../log/broadcaster.ts";
import type { SessionLog } from "../log/session-log.ts";
import { SessionNaming } from "../session-naming.ts";
import { type SessionRecord, toSession } from "../session-record.ts";
import type { SessionServices } from "../session-services.ts";
import { setSessionFields } from "../session-store.ts";
import { isDown } from "../state/agent-steps.ts";
import { turnSnapshot } from "../state/open-turn.ts";
import { type ClosingReason, initialState, isWorking, type SessionState } from "../state/session-state.ts";
import { turnsBefore } from "../state/turn-checks.ts";
import { AgentControl } from "./agent-control.ts";
import { AgentSlot } from "./agent-slot.ts";
import { EffectRunner } from "./effect-runner.ts";
import { PauseWatch } from "./pause-watch.ts";
import { RuntimeRecovery } from "./runtime-recovery.ts";
import { type Activity, activityOf } from "./session-activity.ts";
import { type DriverHooks, SessionDrivers } from "./session-drivers.ts";
import { SessionLoop } from "./session-loop.ts";
import { type Intervention, SessionProjection } from "./session-projection.ts";
import { SessionTelemetry } from "./session-telemetry.ts";
import { SessionWorkspace } from "./session-workspace.ts";
import { type ApprovalHooks, TurnControl } from "./turn-control.ts";
import { type AcceptTerms, type TurnAcceptance, TurnIntake } from "./turn-intake.ts";
import { TurnQueue } from "./turn-queue.ts";

/** Time for which a request waits for another change of its session, in ms. The hooks of a commit may run longer than a proxy waits. */
const CHANGE_WAIT_MS = 5000;

/** The `SessionHooks` that a session calls. */
export interface RuntimeHooks extends ApprovalHooks, DriverHooks {
  /** Receives the titles that agents report. */
  readonly onTitle: (title: string, session: SessionRuntime, tenantId: string) => void;
  /** Lets another agent take over a paused session, as a user has chosen. */
  readonly switchAgent: (session: SessionRuntime, agentType: string, userId: string) => void;
  readonly onIntervention: (session: SessionRuntime, cause: Intervention) => void;
  /** Starts a command that an agent runs in the background. */
  readonly startInBackground: (session: SessionRuntime, processId: string, command: string) => Promise<BackgroundResult>;
}

export interface SessionRuntimeOptions {
  readonly services: SessionServices & { readonly hooks: RuntimeHooks };
  readonly record: SessionRecord;
  readonly log: SessionLog;
  /** Turns that had not ended when the session was loaded. */
  readonly openTurns: Pick<OpenTurns, "queued" | "withdrawn" | "hadTurns" | "hasRunTurns">;
  /** Whether the session was created with an empty log, instead of being loaded. */
  readonly isNew: boolean;
}

/** A session in memory: connects its parts, coordinates changes with turns, and closes it. */
export class SessionRuntime {
  readonly record: SessionRecord;
  readonly log: SessionLog;
  readonly queue: TurnQueue;
  readonly turn: TurnControl;
  readonly agent: AgentControl;
  readonly slot: AgentSlot;
  readonly workspace: SessionWorkspace;
  readonly recovery: RuntimeRecovery;
  readonly naming: SessionNaming;
  readonly scope: CredentialScopeGuard;
  /** The settings that the agent reported last, for clients. */
  readonly lastSettings: LastSettings;
  /** Number of requests that have found the session and may still change it. It stays in memory, and with this gateway, meanwhile. */
  runningRequests = 0;
  /** MCP servers for the next start of the agent. Kept in memory only, as they may contain secrets. */
  mcpServers: readonly McpServer[] = [];
  /** Resolves when the session is deleted. Null if nobody deletes it. */
  deletion: Promise<void> | null = null;
  /** Whether a terminal may have changed files since the last turn has begun. */
  hadProcesses = false;
  /** Resolves when the session is back from the terminal interface of its agent. Null if it is not there. */
  inTerminal: Promise<void> | null = null;
  /** False if the agent is known to have been informed of all discards, so that a turn need not read the log. */
  mayHaveDiscards: boolean;
  /** False if the session is known to be in its first conversation, so that the start of an agent need not read the log. */
  mayBeCleared: boolean;
  readonly #services: SessionRuntimeOptions["services"];
  readonly #telemetry: SessionTelemetry;
  readonly #drivers: SessionDrivers;
  readonly #projection: SessionProjection;
  readonly #intake: TurnIntake;
  readonly #loop: SessionLoop;
  /** Whether a waiting turn was left open for the next owner. */
  #hasLeftTurn = false;
  /** Resolves when a change between two turns is complete; null if there is none. */
  #change: Promise<void> | null = null;

  constructor({ services, record, log, openTurns, isNew }: SessionRuntimeOptions) {
    const { storage, broadcaster, approvers, hooks, now } = services;
    const { tenantId, id: sessionId } = log;
    const { queued, withdrawn, hadTurns, hasRunTurns } = openTurns;
    const logger = services.logger.child({ tenantId, sessionId });
    this.record = record;
    this.log = log;
    this.mayHaveDiscards = !isNew;
    this.mayBeCleared = !isNew;
    this.#services = services;
    const checkpoints = new CheckpointFiles(storage.layout, sessionId);
    const files = new FileVersions(storage, sessionId, { isNew, hasRunTurns, project: record, checkpoints });
    const telemetry = new SessionTelemetry(services, tenantId, record);
    const projection = new SessionProjection(record, (event) => hooks.onIntervention(this, event));
    const lastSettings = new LastSettings({ storage, sessionId, isNew, logger });
    this.#telemetry = telemetry;
    this.#projection = projection;
    this.lastSettings = lastSettings;
    this.naming = new SessionNaming(record, hadTurns);
    this.scope = new CredentialScopeGuard(record, (state) =>
      storage.transact({ kind: "registry", tenantId }, [setSessionFields(sessionId, state)]),
    );
    const charges = new TurnCharges({
      credits: () => this.#drivers.credits(),
      onUnfunded: (turnId, { code, message }) => this.#loop.dispatch({ kind: "revoke", turnId, code, message }),
      logger,
    });
    const switchAgent = (agentType: string, userId: string) => hooks.switchAgent(this, agentType, userId);
    const pauses = new PauseWatch({ services, record, log, loop: () => this.#loop, switchAgent });
    const loop: SessionLoop = new SessionLoop(initialState(record.status, queued, record.archived ? "archived" : null, withdrawn), {
      log,
      projection,
      lastSettings,
      charges,
      files,
      telemetry,
      pauses,
      onActivity: () => {
        services.onActivity(tenantId, this);
        storage.files.sessions.touch(sessionId, loop.state.status === "activating" ? undefined : "status");
      },
      onEffects: (effects) => runner.run(effects),
      now,
    });
    this.#loop = loop;
    storage.files.sessions.follow(
      sessionId,
      () => ({ writer: this.#writer, seq: log.lastSeq, isCloning: record.source?.state === "cloning" }),
      (isUnstored, isAwaited) => this.workspace.reportUnstored(isUnstored, isAwaited),
    );
    const driver = () => this.#drivers.current;
    const hosts = new TurnHosts((turnId) => driver().clientChanged?.(turnId));
    for (const { turnId } of queued) hosts.open(turnId);
    const parts = { services, session: this, record, loop, log, driver, charges, hosts, files, lastSettings, pauses, logger };
    this.turn = new TurnControl({ ...parts, approvers, hooks });
    this.queue = new TurnQueue({ ...parts, control: this.turn, broadcaster });
    const change = () => (loop.state.isHeld ? null : this.#change);
    const assertNoTerminal = () => {
      if (this.inTerminal !== null) throw sessionInTerminal("INVALID_STATE");
    };
    this.#intake = new TurnIntake({ ...parts, isNew, change, assertNoTerminal });
    this.workspace = new SessionWorkspace(parts);
    this.#drivers = new SessionDrivers({
      ...parts,
      workspace: this.workspace,
      turn: this.turn,
      mcpServers: () => this.mcpServers,
      startInBackground: (processId, command) => hooks.startInBackground(this, processId, command),
    });
    this.agent = new AgentControl({ ...parts, approvers, assertNoTerminal, assertPlaced: () => this.assertPlaced() });
    this.slot = new AgentSlot({ ...parts, tenantId });
    const { slot, workspace, queue } = this;
    this.recovery = new RuntimeRecovery({ ...parts, slot, telemetry, projection });
    const onTitle = (title: string) => hooks.onTitle(title, this, tenantId);
    const runner: EffectRunner = new EffectRunner({ ...parts, storage, slot, workspace, queue, access: record, onTitle });
  }

  /** Continues with the agent that the record names now. Call it in `betweenTurns`, after the former one was shut down. */
  replaceAgent(): void {
    this.#drivers.replace();
    this.#loop.dispatch({ kind: "replaced" });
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

  /** Shows a warning in the running turn, or else in the next one if the session stays loaded. */
  warn(title: string): void {
    this.#loop.dispatch({ kind: "held", events: [...this.state.heldEvents, { type: "agent.notice", severity: "warning", title }] });
  }

  /** Whether this gateway only writes the log, until the session has a worker. */
  get isHeld(): boolean {
    return this.#services.placement.heldFor(this.record.id) !== undefined;
  }

  /** @throws GatewayError OWNER_UNAVAILABLE if `isHeld` */
  assertPlaced(): void {
    assertPlaced(this.#services.placement.heldFor(this.record.id));
  }

  /** Whether the agent runs in a process that outlives the gateway. */
  get outlivesGateway(): boolean {
    return this.#drivers.localAgent === null;
  }

  /** Whether the agent follows a fixed script, and so has no context. */
  get hasDemoAgent(): boolean {
    return this.#drivers.localAgent?.entry?.runtime === "demo";
  }

  /** Whether a turn started by a user is running, queued or being recorded, or the session is changed between two turns or in a terminal. */
  get isBusy(): boolean {
    const { active } = this.#loop.state;
    const ofAgent = active?.turn.startedBy === "agent" ? 1 : 0;
    return this.#change !== null || this.inTerminal !== null || turnsBefore(this.#loop.state, this.#intake.recording) > ofAgent;
  }

  get #writer(): FileActivity["writer"] {
    if (this.#loop.state.active !== null && this.#loop.state.active.phase !== "starting" && !this.workspace.isEndingTurn) return "turn";
    const processes = this.#services.hosts.processesOf(this.record.id)?.sessions.get(this.record.id)?.items;
    return this.#change !== null || processes?.some(({ exitCode }) => exitCode === undefined) ? "other" : null;
  }

  /** Whether the session can be dropped from memory without losing state. */
  get canUnload(): boolean {
    const { queue, pause } = this.#loop.state;
    return queue.length === 0 && pause === null && this.runningRequests === 0 && !this.#hasLeftTurn && !this.inTerminal && this.isSettled;
  }

  /** Whether nothing runs, and everything is committed, including the queued turns. */
  get isSettled(): boolean {
    const idle = isDown(this.#loop.state) && this.#loop.state.active === null;
    return idle && this.#change === null && this.#intake.recording === 0 && this.log.committedSeq === this.log.lastSeq;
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
      if (!acceptance.duplicate) this.queue.announce(acceptance.turnId, sender);
    };
    return { ...acceptance, begin };
  }

  /**
   * Changes the session while no turn is running. Turns that are accepted in the meantime start afterwards. Resolves when the change may be
   * acknowledged: see `SessionFiles.storeOrWarn`.
   *
   * @param withoutAgent whether the agent is shut down first
   * @param usesWorkspace false if the change runs no program and reads no working file, so that it needs no worker
   * @throws GatewayError SESSION_NOT_FOUND, SESSION_ARCHIVED, TURN_IN_PROGRESS
   */
  async betweenTurns(withoutAgent: boolean, change: () => Promise<void>, usesWorkspace = true): Promise<void> {
    this.assertBetweenTurns();
    await this.#runChange(withoutAgent ? "close" : "hold", change, usesWorkspace);
  }

  /** Like `betweenTurns` without the agent and the workspace, for a paused session, whose queued turns do not run. */
  async duringPause(change: () => Promise<void>): Promise<void> {
    this.assertChangeable();
    this.queue.assertPaused();
    if (this.#loop.state.active !== null) throw turnInProgress();
    if (this.#change !== null) throw sessionChanging("TURN_IN_PROGRESS");
    await this.#runChange("close", change, false);
  }

  /**
   * Like `betweenTurns`, but also while a turn runs. Waits for other changes, unless one takes long.
   *
   * @throws GatewayError SESSION_NOT_FOUND, SESSION_ARCHIVED, INVALID_STATE
   */
  async besideTurns(change: () => Promise<void>): Promise<void> {
    while (this.#change !== null) await withTimeout(this.#change, CHANGE_WAIT_MS, () => sessionChanging("INVALID_STATE"));
    this.assertChangeable();
    await this.#runChange("beside", change);
  }

  async #runChange(how: "close" | "hold" | "beside", change: () => Promise<void>, usesWorkspace = true): Promise<void> {
    this.log.assertNotStalled();
    const complete = Promise.withResolvers<void>();
    this.#change = complete.promise;
    try {
      if (how === "hold") this.#loop.dispatch({ kind: "hold", isHeld: true });
      if (how === "close") await this.close("rewound");
      await (this.isHeld && !usesWorkspace ? this.#services.storage.files.sessions.restore(this.record.id) : this.workspace.restore());
      await this.#services.storage.files.sessions.expectChanges(this.record.id);
      await change();
    } finally {
      this.#change = null;
      // It begins before the next turn, but neither that turn nor the next change waits for the bucket.
      const stored = this.workspace.storeOrWarn();
      if (this.#loop.state.closing === "rewound") this.reopen();
      complete.resolve();
      if (how === "hold") this.#loop.dispatch({ kind: "hold", isHeld: false });
      // Also after a failure, which may have changed some files.
      await stored;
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
    this.assertNotBusy();
    if (this.#loop.state.active !== null) throw turnInProgress();
  }

  /** @throws GatewayError TURN_IN_PROGRESS if `isBusy` */
  assertNotBusy(): void {
    if (this.inTerminal !== null) throw sessionInTerminal("TURN_IN_PROGRESS");
    if (this.#change !== null && this.#loop.state.active === null) throw sessionChanging("TURN_IN_PROGRESS");
    if (this.isBusy) throw turnInProgress();
  }

  /** Appends events that are not part of a turn. */
  append(events: readonly DurableEventBody[]): void {
    for (const event of events) {
      const appended = this.log.append(event);
      this.#projection.apply(event, appended);
      this.lastSettings.apply(event, appended);
      this.mayHaveDiscards ||= event.type === "session_rewound" || event.type === "files_lost" || event.type.startsWith("changes.");
      this.mayBeCleared ||= event.type === "conversation.started";
      if (event.type !== "process.output" && event.type !== "files_unstored") this.workspace.touchFolder();
    }
    if (this.#loop.state.pause !== null && events.some(discardsWork)) this.#loop.dispatch({ kind: "work_discarded" });
  }

  /** Shuts down an idle agent. No-op while the agent is starting or a turn is running or queued, or background work is pending. */
  closeIdleAgent(): void {
    if (!this.isBusy && this.#loop.state.awaited === null) this.#loop.dispatch({ kind: "idle" });
  }

  /** Returns the complete answer of the next turn that ends; null if it does not complete. */
  nextAnswer(): Promise<string | null> {
    return this.#loop.nextAnswer();
  }

  /** Closes the session: ends its turn and shuts down its agent. Resolves when the agent has exited. */
  async close(reason: ClosingReason): Promise<void> {
    if (reason === "archived") this.#services.hooks.onIntervention(this, { type: reason });
    while (this.#change !== null && reason !== "rewound") await this.#change;
    // Reject turns at once. One that arrived during the flush would be accepted and then lost.
    if (this.isSettled && (reason === "archived" || reason === "deleted")) this.#loop.dispatch({ kind: "close", reason });
    // Only a shutdown lets the turn continue.
    const flushing = this.#drivers.current.flush(reason !== "shutdown");
    if (flushing !== undefined) await flushing;
    if (reason === "shutdown" && this.#services.owners !== undefined && this.slot.hasWaitingTurn) this.#leaveTurn();
    this.#loop.dispatch({ kind: "close", reason });
    while (!isDown(this.#loop.state)) await this.#loop.nextStatusChange();
    if (reason !== "rewound") await this.#services.checkpoints.stop(this);
    // A change of settings closes the session as a rewind does, and the next gateway may continue after a shutdown.
    if (reason !== "rewound" && reason !== "shutdown") await this.endProcesses();
  }

  /** Drops a waiting turn from memory. It stays open in the log, from which the next owner continues it. */
  #leaveTurn(): void {
    this.slot.withdraw();
    if (!this.slot.isBlocked) this.slot.blocked();
    this.#hasLeftTurn = true;
    this.#telemetry.turnLeft();
    this.#loop.abandon();
  }

  /** Ends the terminals of the session. Never rejects. */
  endProcesses(): Promise<void> {
    return this.#services.hosts.endProcesses(this.record.id);
  }

  /** See `SessionState.isPrepared`. */
  setPrepared(isPrepared: boolean): void {
    this.#loop.dispatch({ kind: "prepared", isPrepared });
  }

  /** Starts no further turn. Queued turns wait for the next gateway. */
  drain(): void {
    this.#loop.dispatch({ kind: "drain" });
  }

  /** Resolves when the running change is complete. The turns behind it wait for the next gateway. */
  async drainChange(): Promise<void> {
    if (this.#change !== null) this.drain();
    await this.#change;
  }

  /** Resolves when no turn is running, and none has to follow for work in the background. */
  async whenNoTurnRuns(): Promise<void> {
    while (isWorking(this.#loop.state)) await this.nextAnswer();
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
    const { context, plan } = this.lastSettings;
    return {
      session: toSession(this.record),
      epoch: this.record.epoch,
      lastSeq: this.log.lastSeq,
      activeTurn: active === null ? null : turnSnapshot(active, Date.now()),
      pendingRequests: this.#projection.pendingRequests,
      queuedTurns: this.queue.turns,
      settings: this.lastSettings.current,
      ...(context === undefined ? {} : { context }),
      ...(plan === undefined ? {} : { plan }),
    };
  }

  /** The activity of the session as of the last event, which may not be committed yet. */
  activity(): Activity {
    return activityOf(toSession(this.record), this.#loop.state, this.#projection.allRequests, this.record.failure);
  }
}

/** Whether an event makes the agent forget the turn that a pause has interrupted. */
function discardsWork(event: DurableEventBody): boolean {
  return event.type === "session_rewound" || (event.type === "conversation.started" && event.takesOver === undefined);
}
