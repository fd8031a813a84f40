import type { McpServer } from "@agentclientprotocol/sdk";
import type { RunTurnReceived } from "../../../generated/gateway/handlers.ts";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import type { AgentCommand, StateSnapshot, TurnUsage } from "../../../generated/gateway/types.ts";
import { withTimeout } from "../../../packages/async/timeout.ts";
import type { DrivenAgent } from "../../agents/driven-agent.ts";
import type { BackgroundResult, ConfigResponse, McpToken, McpTokenRequest } from "../../agents/runtime/agent-runtime.ts";
import type { AgentSettings } from "../../agents/runtime/agent-settings.ts";
import { uncoveredAgents } from "../../billing/budget.ts";
import { TurnCharges, type TurnCredits } from "../../billing/turn-charges.ts";
import type { Logger } from "../../core/observability/logger.ts";
import type { FileActivity } from "../../core/storage/file-store/session-files.ts";
import type { OpenTurns } from "../../core/storage/projections/session-database.ts";
import { FileVersions } from "../../files/workspace/versions/file-versions.ts";
import { AgentDriver } from "../agent/agent-driver.ts";
import type { SessionDriver } from "../agent/session-driver.ts";
import { LastSettings } from "../agent/settings/last-settings.ts";
import { TurnHosts } from "../agent/turn-hosts.ts";
import { CredentialScopeGuard } from "../credential-scope.ts";
import { assertPlaced, sessionArchived, sessionChanging, sessionInTerminal, sessionNotFound, turnInProgress } from "../errors.ts";
import { CheckpointFiles } from "../git/checkpoint-files.ts";
import type { PendingWork } from "../history/pending-work.ts";
import type { FormerAgent } from "../hosting/agent-hosts.ts";
import { type ContinuedTurn, continuedState, passOn } from "../hosting/continue-session.ts";
import type { Subscriber } from "../log/broadcaster.ts";
import type { SessionLog } from "../log/session-log.ts";
import { SessionNaming } from "../session-naming.ts";
import { type SessionRecord, toSession } from "../session-record.ts";
import type { SessionServices } from "../session-services.ts";
import { setSessionFields } from "../session-store.ts";
import { isDown } from "../state/agent-steps.ts";
import type { TurnGuidance } from "../state/guidance.ts";
import type { OpenTurn, ReadTurn } from "../state/open-turn.ts";
import { turnSnapshot } from "../state/open-turn.ts";
import { resume } from "../state/session-machine.ts";
import { endForkedTurn, recover } from "../state/session-recovery.ts";
import { type ClosingReason, initialState, isWorking, type SessionState } from "../state/session-state.ts";
import { turnsBefore } from "../state/turn-checks.ts";
import { AgentControl } from "./agent-control.ts";
import { AgentSlot } from "./agent-slot.ts";
import { EffectRunner } from "./effect-runner.ts";
import { PauseWatch } from "./pause-watch.ts";
import { RemoteDriver } from "./remote-driver.ts";
import { type Activity, activityOf } from "./session-activity.ts";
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
export interface RuntimeHooks extends ApprovalHooks {
  /** Receives the titles that agents report. */
  readonly onTitle: (title: string, session: SessionRuntime, tenantId: string) => void;
  /** Lets another agent take over a paused session, as a user has chosen. */
  readonly switchAgent: (session: SessionRuntime, agentType: string, userId: string) => void;
  readonly onIntervention: (session: SessionRuntime, cause: Intervention) => void;
  /** Starts a command that an agent runs in the background. */
  readonly startInBackground: (session: SessionRuntime, processId: string, command: string) => Promise<BackgroundResult>;
  /** See `ReadConfig`. */
  readonly readConfig: (tenantId: string, sessionId: string, key: string | null) => Promise<ConfigResponse>;
  /** See `AgentContext.mcpToken`. */
  readonly mcpToken: (tenantId: string, session: SessionRecord, request: McpTokenRequest) => Promise<McpToken>;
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

/** A session in memory: connects its parts, and leads it from loading or recovery to closing. */
export class SessionRuntime {
  readonly record: SessionRecord;
  readonly log: SessionLog;
  readonly queue: TurnQueue;
  readonly turn: TurnControl;
  readonly agent: AgentControl;
  readonly slot: AgentSlot;
  readonly workspace: SessionWorkspace;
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
  /** Resolves when the events of `recover` are committed, or delayed by a full disk. Null from then on, and if there are none. */
  recovering: Promise<void> | null = null;
  /** Whether a terminal may have changed files since the last turn has begun. */
  hadProcesses = false;
  /** Resolves when the session is back from the terminal interface of its agent. Null if it is not there. */
  inTerminal: Promise<void> | null = null;
  /** False if the agent is known to have been informed of all discards, so that a turn need not read the log. */
  mayHaveDiscards: boolean;
  /** False if the session is known to be in its first conversation, so that the start of an agent need not read the log. */
  mayBeCleared: boolean;
  readonly #services: SessionRuntimeOptions["services"];
  readonly #logger: Logger;
  /** The agent if it runs in the gateway; null if it runs in an agent host. */
  #localAgent: DrivenAgent | null = null;
  readonly #files: FileVersions;
  readonly #telemetry: SessionTelemetry;
  #driver: SessionDriver;
  readonly #projection: SessionProjection;
  readonly #intake: TurnIntake;
  readonly #loop: SessionLoop;
  readonly #pauses: PauseWatch;
  readonly #effects: EffectRunner;
  readonly #charges: TurnCharges;
  /** Whether a waiting turn was left open for the next owner. */
  #hasLeftTurn = false;
  readonly #hosts = new TurnHosts((turnId) => this.#driver.clientChanged?.(turnId));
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
    this.#logger = logger;
    const checkpoints = new CheckpointFiles(storage.layout, sessionId);
    this.#files = new FileVersions(storage, sessionId, { isNew, hasRunTurns, project: record, checkpoints });
    this.#telemetry = new SessionTelemetry(services, tenantId, record);
    this.#projection = new SessionProjection(record, (event) => hooks.onIntervention(this, event));
    this.lastSettings = new LastSettings({ storage, sessionId, isNew, logger });
    this.naming = new SessionNaming(record, hadTurns);
    this.scope = new CredentialScopeGuard(record, (state) =>
      storage.transact({ kind: "registry", tenantId }, [setSessionFields(sessionId, state)]),
    );
    const charges = new TurnCharges({
      credits: () => this.#credits(),
      onUnfunded: (turnId, { code, message }) => this.#loop.dispatch({ kind: "revoke", turnId, code, message }),
      logger,
    });
    this.#charges = charges;
    const switchAgent = (agentType: string, userId: string) => hooks.switchAgent(this, agentType, userId);
    const pauses = new PauseWatch({ services, record, log, loop: () => this.#loop, switchAgent });
    this.#pauses = pauses;
    const loop: SessionLoop = new SessionLoop(initialState(record.status, queued, record.archived ? "archived" : null, withdrawn), {
      log,
      projection: this.#projection,
      lastSettings: this.lastSettings,
      charges,
      files: this.#files,
      telemetry: this.#telemetry,
      pauses,
      onActivity: () => {
        services.onActivity(tenantId, this);
        storage.files.sessions.touch(sessionId, loop.state.status === "activating" ? undefined : "status");
      },
      onEffects: (effects) => this.#effects.run(effects),
      now,
    });
    this.#loop = loop;
    storage.files.sessions.follow(
      sessionId,
      () => ({ writer: this.#writer, seq: log.lastSeq, isCloning: record.source?.state === "cloning" }),
      (isUnstored, isAwaited) => this.workspace.reportUnstored(isUnstored, isAwaited),
    );
    const hosts = this.#hosts;
    for (const { turnId } of queued) hosts.open(turnId);
    this.turn = new TurnControl({ record, loop, log, hosts, approvers, hooks });
    this.queue = new TurnQueue({ loop, log, control: this.turn, broadcaster });
    const change = () => (loop.state.isHeld ? null : this.#change);
    const assertNoTerminal = () => {
      if (this.inTerminal !== null) throw sessionInTerminal("INVALID_STATE");
    };
    this.#intake = new TurnIntake({ services, loop, log, charges, hosts, pauses, logger, isNew, change, assertNoTerminal });
    const workspace = new SessionWorkspace({ services, session: this, loop, files: this.#files, lastSettings: this.lastSettings, logger });
    this.workspace = workspace;
    this.#driver = this.#createDriver();
    const driver = () => this.#driver;
    this.agent = new AgentControl({ record, loop, log, driver, approvers, assertNoTerminal, assertPlaced: () => this.assertPlaced() });
    const slot = new AgentSlot({ services, session: this, tenantId, record, loop, driver });
    this.slot = slot;
    const onTitle = (title: string) => hooks.onTitle(title, this, log.tenantId);
    const { queue } = this;
    this.#effects = new EffectRunner({
      storage,
      loop,
      log,
      driver,
      slot,
      charges,
      hosts,
      workspace,
      queue,
      access: record,
      onTitle,
      logger,
    });
  }

  /** Creates the driver of the agent that the record names. */
  #createDriver(): SessionDriver {
    const services = this.#services;
    const { agentType } = this.record;
    // The agents of a tenant can change while a session is loaded. All of them outlive the gateway.
    const { operator } = services.catalogues;
    this.#localAgent = operator.entries.has(agentType) && operator.outliving(agentType) === null ? operator.driven(agentType) : null;
    if (this.#localAgent !== null) return this.#localDriver(this.#localAgent);
    return new RemoteDriver({
      services,
      agentType,
      loop: this.#loop,
      log: this.log,
      workspace: this.workspace,
      charges: this.#charges,
      turnHosts: this.#hosts,
      turn: this.turn,
      logger: this.#logger,
      mcpServers: () => this.mcpServers,
      mcpToken: (request) => this.#mcpToken(request),
      readConfig: (key) => this.#readConfig(key),
      startInBackground: (processId, command) => services.hooks.startInBackground(this, processId, command),
    });
  }

  /** Continues with the agent that the record names now. Call it in `betweenTurns`, after the former one was shut down. */
  replaceAgent(): void {
    this.#driver.detach?.();
    this.#driver = this.#createDriver();
    this.#loop.dispatch({ kind: "replaced" });
  }

  /** Creates the driver of an agent in the gateway. It takes functions, because it also runs in agent hosts, which have no services. */
  #localDriver(agent: DrivenAgent): AgentDriver {
    return new AgentDriver({
      agent,
      log: this.log,
      files: this.workspace,
      prepareWorkspace: async (signal) => ({
        ...(await this.workspace.prepare(signal)),
        mcpToken: (request) => this.#mcpToken(request),
        readConfig: (key) => this.#readConfig(key),
      }),
      pathOf: (hash) => this.#services.storage.layout.blob(this.record.id, hash),
      report: (input) => this.#loop.dispatch(input),
      state: () => this.#loop.state,
      mcpServers: () => this.mcpServers,
      hostOf: (turnId) => this.#hosts.of(turnId),
      whenFunded: (turnId, next) => this.#charges.whenFunded(turnId, next),
      cover: (turnId, need) => this.#charges.cover(turnId, need),
      warn: (message, error) => this.#logger.warn({ error }, message),
    });
  }

  #readConfig(key: string | null): Promise<ConfigResponse> {
    return this.#services.hooks.readConfig(this.log.tenantId, this.record.id, key);
  }

  #mcpToken(request: McpTokenRequest): Promise<McpToken> {
    return this.#services.hooks.mcpToken(this.log.tenantId, this.record, request);
  }

  /** Returns the credits of the session with the current price of its agent. */
  async #credits(): Promise<TurnCredits> {
    const { catalogues, credits } = this.#services;
    const { id, agentType } = this.record;
    const agents = await catalogues.of(this.log.tenantId, agentType);
    // The key proxy reserves credits by the price in this entry. An agent host receives it when the agent starts.
    if (this.#localAgent !== null) this.#localAgent.entry = agents.entries.get(agentType);
    const uncovered = uncoveredAgents(agents.entries).find((one) => one === agentType);
    return credits.forSession(this.log.tenantId, id, agents.pricing(agentType), uncovered);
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
    return this.#localAgent === null;
  }

  /** Whether the agent follows a fixed script, and so has no context. */
  get hasDemoAgent(): boolean {
    return this.#localAgent?.entry?.runtime === "demo";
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

  /** See `TurnCharges.priced`. */
  priced(turnId: string, usage: TurnUsage): Promise<TurnUsage> {
    return this.#charges.priced(turnId, usage);
  }

  /** Restores the work that the agent continues by itself. Call it before `recover` or `continue`. */
  awaitBackground(work: PendingWork | null): void {
    if (work !== null) this.#loop.continueFrom({ ...this.#loop.state, ...work });
  }

  /** Ends the turn that a restart of the gateway interrupted. */
  recover(interrupted: OpenTurn | null, guidance?: TurnGuidance): void {
    const step = recover(this.#loop.state, interrupted, guidance);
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
   * @param hasWaited whether the log records that the turn waits
   */
  async continue(former: FormerAgent | null, turn: ContinuedTurn | null, hasWaited = false): Promise<void> {
    await this.lastSettings.load();
    this.#loop.continueFrom(continuedState(this.#loop.state, former?.agent ?? null, turn, this.lastSettings.current));
    if (turn !== null) {
      const { turnId } = turn.turn;
      this.#hosts.open(turnId);
      void this.#files.continueTurn(turnId).catch((error: unknown) => this.#logger.warn({ error }, "reading the start of a turn failed"));
      this.#telemetry.turnStarted(turnId);
      this.#projection.resume(turn.requests);
      const charging = this.#charges.resume(turn.turn, turn.usage);
      await charging.catch((error: unknown) => this.#logger.warn({ error }, "reserving credits failed"));
      if (this.#loop.state.active?.phase !== "starting") this.#charges.prompted(turnId, turn.turn.startedBy === "agent");
    }
    if (former === null) {
      void this.slot.activate(hasWaited);
    } else if (this.#driver instanceof RemoteDriver) {
      this.slot.inherit();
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
    this.#loop.apply(resume(this.#loop.state, this.#services.now(), this.#pauses));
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
    const flushing = this.#driver.flush(reason !== "shutdown");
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
