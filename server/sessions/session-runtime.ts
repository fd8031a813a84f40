import type { McpServer } from "@agentclientprotocol/sdk";
import type { RunTurnReceived } from "../../generated/gateway/handlers.ts";
import type { DurableEventBody } from "../../generated/gateway/serializers.ts";
import type { AgentCommand, ModelUsage, QueuedTurn, StateSnapshot } from "../../generated/gateway/types.ts";
import type { AgentSettings } from "../agents/runtime/agent-settings.ts";
import type { TurnHost } from "../agents/runtime/turn-host.ts";
import type { RequestAnswer, TurnFailure } from "../agents/runtime/turn-outcome.ts";
import { TurnCharges, type TurnCredits } from "../billing/turn-charges.ts";
import { GatewayError } from "../request/gateway-error.ts";
import type { AcceptedTurn } from "../storage/accepted-turn.ts";
import { type Keep, keepNothing } from "../storage/kept-answer.ts";
import type { OpenTurns } from "../storage/session-database.ts";
import type { FileVersions } from "../workspace/file-versions.ts";
import { type Activity, activityOf, changesActivity } from "./activity/session-activity.ts";
import { AgentDriver, type AgentDriverOptions } from "./agent/agent-driver.ts";
import { LastSettings, type ReadLastEvent } from "./agent/last-settings.ts";
import type { SessionDriver } from "./agent/session-driver.ts";
import { TurnHosts } from "./agent/turn-hosts.ts";
import type { AttachmentStore } from "./attached-media.ts";
import { DEFAULT_NAME } from "./default-name.ts";
import type { FormerAgent } from "./hosting/agent-hosts.ts";
import { type ContinuedTurn, continuedState, passOn } from "./hosting/continue-session.ts";
import { RemoteDriver, type RemoteDriverOptions } from "./hosting/remote-driver.ts";
import type { Subscriber } from "./log/broadcaster.ts";
import type { SessionLog } from "./log/session-log.ts";
import { SessionProjection } from "./session-projection.ts";
import { type SessionRecord, toSession } from "./session-record.ts";
import { titleOf } from "./session-title.ts";
import { isDown } from "./state/agent-steps.ts";
import { checkAnswer } from "./state/answer-check.ts";
import { limitTurnText } from "./state/limit-event.ts";
import type { OpenTurn, ReadTurn } from "./state/open-turn.ts";
import { type Input, isUrgent, resume, step } from "./state/session-machine.ts";
import { endForkedTurn, recover } from "./state/session-recovery.ts";
import { type ClosingReason, type Effect, initialState, type SessionState, type Step, SYSTEM_USER } from "./state/session-state.ts";
import { checkMode, checkOption, inOptions, type OptionFields, type SettingsChange } from "./state/setting-checks.ts";
import { controlRejection, turnsBefore } from "./state/turn-admission.ts";
import { type AcceptedReply, type TurnAcceptance, TurnIntake } from "./turn-intake.ts";
import { TurnQueue, toQueuedTurn } from "./turn-queue.ts";

export interface SessionRuntimeOptions {
  record: SessionRecord;
  log: SessionLog;
  /** Turns that had not ended when the session was loaded. */
  openTurns: Pick<OpenTurns, "queued" | "withdrawn" | "hadTurns">;
  /** Reads the agent's last settings from the log; undefined for a new session. */
  readLastEvent: ReadLastEvent | undefined;
  /** Looks up a turn in the log by its `clientTurnId`; undefined for a new session. */
  findTurn: ((clientTurnId: string) => Promise<string | undefined>) | undefined;
  /** Called when a turn starts. Returns a callback for its end, which is called with `ok`, `stopped` or an error code. */
  onTurn: (turnId: string) => (outcome: string) => void;
  driver: Pick<AgentDriverOptions, "agent" | "prepareWorkspace" | "pathOf" | "warn"> & {
    files: Pick<FileVersions, "captureAll" | "captureOne" | "captureBaseline" | "restore">;
  };
  /** Access to the agent hosts; null for agents that end with the gateway. */
  hosting: Pick<RemoteDriverOptions, "hosts" | "entry" | "conversation"> | null;
  credits: TurnCredits;
  /** Called when the activity of the session has changed. */
  onActivity: (session: SessionRuntime) => void;
  /** Called when a turn has joined the queue. `sender` knows it already. */
  onQueued: (turn: QueuedTurn, position: number, sender: Subscriber | null) => void;
  attachments: AttachmentStore;
  now: () => number;
}

/** A session in memory: feeds the state machine with inputs, appends its events to the log, and executes its effects. */
export class SessionRuntime {
  readonly record: SessionRecord;
  readonly log: SessionLog;
  readonly queue: TurnQueue;
  /** The settings that the agent reported last, for clients. */
  readonly lastSettings: LastSettings;
  readonly #options: SessionRuntimeOptions;
  readonly #driver: SessionDriver;
  readonly #projection: SessionProjection;
  readonly #intake: TurnIntake;
  #state: SessionState;
  readonly #charges: TurnCharges;
  #effects: Promise<void> = Promise.resolve();
  /** Called at the next change of the status. */
  #statusListeners: ((failure: TurnFailure | null) => void)[] = [];
  #mcpServers: readonly McpServer[] = [];
  /** Whether the session keeps its name, even if it is the default one. */
  #isNamed: boolean;
  /** Name that the first prompt gave to the session; null if it gave none, or a user has changed it. */
  #promptName: string | null = null;
  /** Called at the end of the next turn. */
  #answerListeners: ((answer: string | null) => void)[] = [];
  readonly #hosts = new TurnHosts((turnId) => this.#driver.clientChanged?.(turnId));
  /** Resolves when a change between two turns is complete; null if there is none. */
  #change: Promise<void> | null = null;

  constructor(options: SessionRuntimeOptions) {
    this.#options = options;
    this.record = options.record;
    this.log = options.log;
    this.#charges = new TurnCharges({
      credits: options.credits,
      onUnfunded: (turnId, { code, message }) => this.#dispatch({ kind: "revoke", turnId, code, message }),
      warn: options.driver.warn,
    });
    this.#projection = new SessionProjection(options.record, options.onTurn);
    const { queued, withdrawn, hadTurns } = options.openTurns;
    this.#state = initialState(options.record.status, queued, options.record.archived ? "archived" : null, withdrawn);
    this.#isNamed = hadTurns;
    this.lastSettings = new LastSettings(options.readLastEvent, options.driver.warn);
    for (const { turnId } of queued) this.#hosts.open(turnId);
    this.queue = new TurnQueue({
      state: () => this.#state,
      log: options.log,
      dispatch: (input) => this.#dispatch(input),
      releaseForeignHost: (turnId, userId) => this.#releaseForeignHost(turnId, userId),
    });
    this.#intake = new TurnIntake({
      state: () => this.#state,
      log: options.log,
      charges: this.#charges,
      hosts: this.#hosts,
      findTurn: options.findTurn,
      now: options.now,
      attachments: options.attachments,
      change: () => this.#change,
      begin: (turn) => this.#dispatch({ kind: "accepted", turn }),
    });
    const driver = {
      ...options.driver,
      log: options.log,
      report: (input: Input) => this.#dispatch(input),
      state: () => this.#state,
      mcpServers: () => this.#mcpServers,
      hostOf: (turnId: string) => this.#hosts.of(turnId),
      whenFunded: (turnId: string, next?: ModelUsage) => this.#charges.whenFunded(turnId, next),
    };
    this.#driver = options.hosting === null ? new AgentDriver(driver) : new RemoteDriver({ ...driver, ...options.hosting });
  }

  get state(): SessionState {
    return this.#state;
  }

  /** The agent's latest settings; null if no agent has reported any since the session was loaded. */
  get settings(): AgentSettings | null {
    return this.#state.settings;
  }

  /** The latest commands that the agent has reported. */
  get commands(): readonly AgentCommand[] {
    return this.#state.commands;
  }

  /** MCP servers for the next start of the agent. Kept in memory only, as they may contain secrets. */
  set mcpServers(servers: readonly McpServer[]) {
    this.#mcpServers = servers;
  }

  /**
   * Sets the host that serves file and terminal requests for a turn. No-op if the turn has ended.
   *
   * The caller must ensure that the host belongs to the user who started the turn. If another user steers the turn or answers one of
   * its requests, the gateway serves files and terminals for the rest of the turn, so that no user can run commands on another user's
   * machine.
   */
  setHost(turnId: string, host: TurnHost): void {
    this.#hosts.set(turnId, host);
  }

  /** Removes a host from a turn. No-op if the turn has a different host. */
  releaseHost(turnId: string, host: TurnHost): void {
    this.#hosts.release(turnId, host);
  }

  /** The user who started a running or queued turn; null if there is no such turn. */
  ownerOf(turnId: string): string | null {
    const { active, queue } = this.#state;
    const turn = active?.turn.turnId === turnId ? active.turn : queue.find((waiting) => waiting.turnId === turnId);
    return turn?.userId ?? null;
  }

  /** Whether the agent runs in a process that outlives the gateway. */
  get outlivesGateway(): boolean {
    return this.#options.hosting !== null;
  }

  /** Whether a turn started by a user is running, queued or being recorded, or the session is changed between two turns. */
  get isBusy(): boolean {
    const { active } = this.#state;
    const ofAgent = active?.turn.startedBy === "agent" ? 1 : 0;
    return this.#change !== null || turnsBefore(this.#state, this.#intake.recording) > ofAgent;
  }

  /** Whether the session can be dropped from memory without losing state. */
  get canUnload(): boolean {
    return this.#state.queue.length === 0 && this.isSettled;
  }

  /** Whether nothing runs, and everything is committed, including the queued turns. */
  get isSettled(): boolean {
    const idle = isDown(this.#state) && this.#state.active === null;
    return idle && this.#change === null && this.#intake.recording === 0 && this.log.committedSeq === this.log.lastSeq;
  }

  /** Ends the turn that a restart of the gateway interrupted. */
  recover(interrupted: OpenTurn | null): void {
    this.#applyStep(recover(this.#state, interrupted));
  }

  /**
   * Continues with the agent of a former gateway, and with the turn that it was running.
   *
   * @param former null if the gateway ended before it had started the agent
   */
  async continue(former: FormerAgent | null, turn: ContinuedTurn | null): Promise<void> {
    await this.lastSettings.load();
    this.#state = continuedState(this.#state, former?.agent ?? null, turn, this.lastSettings.current);
    if (turn !== null) {
      const { turnId } = turn.turn;
      this.#hosts.open(turnId);
      this.#projection.resume(turnId, turn.requests);
      const charging = this.#charges.resume(turn.turn, turn.usage);
      await charging.catch((error: unknown) => this.#options.driver.warn("reserving credits failed", error));
      if (this.#state.active?.phase !== "starting") this.#charges.prompted(turnId, turn.turn.startedBy === "agent");
    }
    if (former === null) {
      void this.#driver.activate();
    } else if (this.#driver instanceof RemoteDriver) {
      this.#driver.resume(former);
      passOn(this.#driver, this.#state, former.agent, turn);
    }
  }

  /** Ends the turn that was open at the event from which this session was forked. */
  endForkedTurn(cut: ReadTurn | null): void {
    this.#applyStep(endForkedTurn(this.#state, cut));
  }

  /** Starts the turns that were queued when the session was loaded. */
  resume(): void {
    this.#applyStep(resume(this.#state, this.#options.now()));
  }

  /**
   * Accepts a turn. Resolves once the turn is recorded.
   *
   * @param sender connection that learns from the reply that the turn is queued
   * @param keep returns the answer to store with the turn; null if the request has no key
   */
  async accept(
    request: RunTurnReceived,
    userId: string,
    sender: Subscriber | null = null,
    keep: Keep<AcceptedReply> = keepNothing,
  ): Promise<TurnAcceptance> {
    const acceptance = await this.#intake.accept(request, userId, keep);
    const begin = () => {
      acceptance.begin();
      const position = acceptance.duplicate ? 0 : this.queue.positionOf(acceptance.turnId);
      const turn = this.#state.queue[position - 1];
      if (turn !== undefined) this.#options.onQueued(toQueuedTurn(turn), position, sender);
    };
    return { ...acceptance, begin };
  }

  /**
   * Changes the session while no turn is running. Turns that are accepted in the meantime start afterwards.
   *
   * @param withoutAgent whether the agent is shut down first
   * @throws GatewayError SESSION_ARCHIVED, TURN_IN_PROGRESS
   */
  async betweenTurns(withoutAgent: boolean, change: () => Promise<void>): Promise<void> {
    if (this.record.archived) throw new GatewayError("SESSION_ARCHIVED", "The session is archived. Unarchive it first.");
    if (this.isBusy || this.#state.active !== null) {
      throw new GatewayError("TURN_IN_PROGRESS", "A turn is running or queued. Wait for its end, or stop it.");
    }
    this.log.assertNotStalled();
    const complete = Promise.withResolvers<void>();
    this.#change = complete.promise;
    try {
      if (withoutAgent) await this.close("rewound");
      await change();
    } finally {
      this.#change = null;
      if (this.#state.closing === "rewound") this.reopen();
      complete.resolve();
    }
  }

  /** Appends events that are not part of a turn. */
  append(events: readonly DurableEventBody[]): void {
    for (const event of events) this.#projection.apply(event, this.log.append(event));
  }

  /**
   * Records that another program than the agent has placed, changed or removed files in a folder of the workspace (`""` for the whole), so
   * that no turn reports them as its own changes.
   */
  filesPlaced(folder: string): Promise<void> {
    return this.#options.driver.files.captureBaseline(folder);
  }

  /** Restores files of the workspace. See `FileVersions`. */
  restoreFiles(...restore: Parameters<FileVersions["restore"]>): Promise<void> {
    return this.#options.driver.files.restore(...restore);
  }

  /**
   * Stops the running turn.
   *
   * @param keep returns the answer to store with the change; null if the request has no key
   * @throws GatewayError NO_ACTIVE_TURN
   */
  async stop(userId: string, keep: Keep<string> = keepNothing): Promise<string> {
    const turnId = this.#controllableTurn();
    this.#dispatch({ kind: "stop", userId });
    this.log.keepAnswer(keep(turnId));
    await this.log.whenPersisted();
    return turnId;
  }

  /**
   * Sends additional instructions to the agent during the running turn.
   *
   * @param keep see `stop`
   * @throws GatewayError NO_ACTIVE_TURN
   */
  async steer(content: string, userId: string, keep: Keep<string> = keepNothing): Promise<string> {
    const turnId = this.#controllableTurn();
    this.log.assertNotStalled();
    this.#releaseForeignHost(turnId, userId);
    this.#dispatch({ kind: "steer", content, userId });
    this.log.keepAnswer(keep(turnId));
    await this.log.whenPersisted();
    return turnId;
  }

  /**
   * Answers a question or permission request of the agent.
   *
   * @param keep see `stop`
   * @throws GatewayError QUESTION_NOT_FOUND, INVALID_MESSAGE
   */
  async answer(requestId: string, answer: RequestAnswer, userId: string, keep: Keep<string> = keepNothing): Promise<void> {
    const request = this.#state.requests.get(requestId);
    if (request === undefined)
      throw new GatewayError(
        "QUESTION_NOT_FOUND",
        "No open question or permission request has this ID. It may have been answered already.",
      );
    checkAnswer(request, answer);
    this.log.assertNotStalled();
    if (!answer.dismissed) this.#releaseForeignHost(request.turnId, userId);
    this.#dispatch({ kind: "answer", requestId, answer, userId });
    this.log.keepAnswer(keep(requestId));
    await this.log.whenPersisted();
  }

  /** Moves file and terminal access to the gateway if a user other than the owner of the turn controls it; see `setHost`. */
  #releaseForeignHost(turnId: string, userId: string): void {
    if (this.ownerOf(turnId) !== userId) this.#hosts.release(turnId);
  }

  /**
   * Starts the agent unless it is running. Resolves when the agent is ready or running a turn.
   *
   * @throws GatewayError the code of the failure if the agent cannot be started; SESSION_ARCHIVED; INVALID_STATE while the session is
   * closing
   */
  async activate(): Promise<void> {
    for (;;) {
      const { status, closing } = this.#state;
      if (closing === "archived") throw new GatewayError("SESSION_ARCHIVED", "The session is archived. Unarchive it first.");
      if (closing !== null) throw new GatewayError("INVALID_STATE", "The session is closing.");
      if (status === "ready" || status === "running" || status === "waiting") return;
      this.log.assertNotStalled();
      this.#dispatch({ kind: "activate" });
      const failure = await this.#nextStatusChange();
      if (failure !== null) throw new GatewayError(failure.code, failure.message);
    }
  }

  /** Shuts down an idle agent. No-op while the agent is starting or a turn is running or queued. */
  closeIdleAgent(): void {
    if (!this.isBusy) this.#dispatch({ kind: "idle" });
  }

  /**
   * Changes settings of the agent, starting the agent if necessary. Resolves when the changes are committed. Changes nothing if one of
   * them is invalid.
   *
   * @param fields paths of an option in the request, for errors
   * @throws GatewayError INVALID_MESSAGE for an unknown setting or an invalid value, AGENT_FAILED, UPSTREAM_TIMEOUT; otherwise as
   * `activate`
   */
  async changeSettings({ modeId, options = {} }: SettingsChange, userId: string, fields: OptionFields = inOptions): Promise<void> {
    const changed = Object.entries(options);
    if (modeId === undefined && changed.length === 0) return;
    await this.activate();
    if (modeId !== undefined) checkMode(this.settings, modeId);
    for (const [optionId, value] of changed) checkOption(this.settings, optionId, value, fields(optionId));
    if (modeId !== undefined) await this.#driver.setMode(modeId, userId);
    for (const [optionId, value] of changed) await this.#driver.setOption(optionId, value, userId);
    await this.log.whenPersisted();
  }

  /** Switches the agent to another mode. Otherwise like `changeSettings`. */
  setMode(modeId: string, userId: string): Promise<void> {
    return this.changeSettings({ modeId }, userId);
  }

  /**
   * Sets an option of the agent. Otherwise like `changeSettings`.
   *
   * @param idField path of the option's ID in the request, for errors
   */
  setOption(optionId: string, value: string | boolean, userId: string, idField = "/optionId"): Promise<void> {
    return this.changeSettings({ options: { [optionId]: value } }, userId, () => ({ id: idField, value: "/value" }));
  }

  /** Keeps the current name: later prompts do not rename the session. */
  keepName(): void {
    this.#isNamed = true;
    this.#promptName = null;
  }

  /** Whether the session still has the name that its first prompt gave it. */
  get isNamedByPrompt(): boolean {
    return this.#promptName !== null && this.#promptName === this.record.name;
  }

  /** Returns the complete answer of the next turn that ends; null if it does not complete. */
  nextAnswer(): Promise<string | null> {
    return new Promise((resolve) => this.#answerListeners.push(resolve));
  }

  /** Returns the name that a prompt gives to the session; null if the session has a name. Only one prompt names it. */
  nameFrom(prompt: string): string | null {
    if (this.#isNamed || this.record.name !== DEFAULT_NAME) return null;
    const title = titleOf(prompt);
    if (title !== null) this.#isNamed = true;
    this.#promptName = title;
    return title;
  }

  /** Closes the session: ends its turn and shuts down its agent. Resolves when the agent has exited. */
  async close(reason: ClosingReason): Promise<void> {
    while (this.#change !== null && reason !== "rewound") await this.#change;
    const flushing = this.#driver.flush();
    if (flushing !== undefined) await flushing;
    this.#dispatch({ kind: "close", reason });
    while (!isDown(this.#state)) await this.#nextStatusChange();
  }

  /** Starts no further turn. Queued turns wait for the next gateway. */
  drain(): void {
    this.#dispatch({ kind: "drain" });
  }

  /** Resolves when no turn is running. */
  async whenNoTurnRuns(): Promise<void> {
    while (this.#state.active !== null) await this.nextAnswer();
  }

  /** Reopens a closed session, for example after it was unarchived. */
  reopen(): void {
    this.#dispatch({ kind: "reopen" });
  }

  /**
   * The session as of `lastSeq`, which may not be committed yet. Wait until it is before sending the snapshot to a client. Load
   * `lastSettings` before.
   */
  snapshot(): Omit<StateSnapshot, "type" | "ref" | "resume" | "replayFrom" | "participants"> {
    const { active } = this.#state;
    return {
      session: toSession(this.record),
      epoch: this.record.epoch,
      lastSeq: this.log.lastSeq,
      activeTurn: active === null ? null : { turnId: active.turn.turnId, startedAt: active.startedAt, text: limitTurnText(active.text) },
      pendingRequests: this.#projection.pendingRequests,
      queuedTurns: this.queue.turns,
      settings: this.lastSettings.current,
    };
  }

  /** The activity of the session as of the last event, which may not be committed yet. */
  activity(): Activity {
    return activityOf(toSession(this.record), this.#state, this.#projection.allRequests, this.#projection.failure);
  }

  /** Resolves at the next change of the status. Yields the failure if the agent was given up outside of a turn, otherwise null. */
  #nextStatusChange(): Promise<TurnFailure | null> {
    return new Promise((resolve) => this.#statusListeners.push(resolve));
  }

  #controllableTurn(): string {
    const rejection = controlRejection(this.#state);
    if (rejection !== null || this.#state.active === null) throw new GatewayError("NO_ACTIVE_TURN", "No turn is running in this session.");
    return this.#state.active.turn.turnId;
  }

  #dispatch(input: Input): void {
    const next = step(this.#state, input, this.#options.now());
    this.#applyStep(next);
    if (!next.events.some(({ type }) => type === "session_state")) return;
    for (const resolve of this.#statusListeners.splice(0)) resolve(agentFailureIn(input));
  }

  #applyStep({ state, events, effects }: Step): void {
    const before = this.#state;
    this.#state = state;
    for (const event of events.map((emitted) => this.#charges.charged(emitted))) {
      this.#projection.apply(event, this.log.append(event));
      this.lastSettings.apply(event);
      if (event.type === "turn_complete" || event.type === "turn_stopped" || event.type === "turn_error") {
        const answer = event.type === "turn_complete" ? event.finalText : null;
        for (const resolve of this.#answerListeners.splice(0)) resolve(answer);
      }
    }
    if (changesActivity(before, state, events)) this.#options.onActivity(this);
    const seq = this.log.lastSeq;
    const later: Effect[] = [];
    for (const effect of effects) {
      if (effect.kind === "settle") this.#hosts.close(effect.turn.turnId);
      if (isUrgent(effect)) this.#execute(effect);
      else later.push(effect);
    }
    if (later.length > 0) {
      this.#effects = this.#effects.then(async () => {
        await this.log.whenCommitted(seq);
        for (const effect of later) this.#execute(effect);
      });
    }
  }

  /** Sends a turn to the agent, unless the turn was stopped while its start was being committed. */
  #prompt(turn: AcceptedTurn): void {
    const { active } = this.#state;
    if (active?.turn.turnId !== turn.turnId) return;
    if (active.phase === "stopping") {
      this.#dispatch({ kind: "finished", turnId: turn.turnId, outcome: { kind: "cancelled" } });
      this.#driver.reportUnpromptedActivity();
    } else {
      this.#charges.prompted(turn.turnId, turn.startedBy === "agent");
      void this.#driver.prompt(turn);
    }
  }

  /**
   * Reserves credits for a turn that has none, because the agent has started it by itself or the gateway was restarted since it was accepted.
   * Then runs it. If no credits can be reserved, the agent is not called, or stopped at once.
   */
  async #promptUnreserved(turn: AcceptedTurn): Promise<void> {
    const { turnId, startedBy } = turn;
    let refusal: GatewayError | null = null;
    try {
      await this.#charges.reserve(turn);
    } catch (error) {
      if (error instanceof GatewayError) refusal = error;
      else this.#options.driver.warn("reserving credits failed", error);
    }
    if (refusal === null) this.#prompt(turn);
    else if (startedBy === "agent") {
      this.#prompt(turn);
      if (this.#state.active?.turn.turnId === turnId) this.#dispatch({ kind: "stop", userId: SYSTEM_USER });
    } else {
      const { code, message } = refusal;
      this.#dispatch({ kind: "finished", turnId, outcome: { kind: "failed", code, message } });
      this.#driver.reportUnpromptedActivity();
    }
  }

  #execute(effect: Effect): void {
    switch (effect.kind) {
      case "activate":
        // The start may have been abandoned while its event was being committed.
        if (this.#state.status === "activating" && this.#state.activations === effect.activation) void this.#driver.activate();
        break;
      case "prompt":
        if (this.#charges.has(effect.turn.turnId)) this.#prompt(effect.turn);
        else void this.#promptUnreserved(effect.turn);
        break;
      case "make_way":
        this.#driver.finishSoon();
        break;
      case "steer":
        this.#driver.steer(effect.content);
        break;
      case "answer":
        this.#driver.answer(effect.requestId, effect.answer);
        break;
      case "cancel":
        this.#driver.cancel(effect.turnId, effect.timeoutMs);
        break;
      case "deactivate":
        this.#driver.deactivate();
        break;
      case "kill":
        this.#driver.kill();
        break;
      case "abandon":
        this.#driver.abandon();
        break;
      case "settle":
        if (effect.isWithdrawn) this.#charges.release(effect.turn.turnId);
        break;
    }
  }
}

/** The failure with which an input ends the agent outside of a turn; null for other inputs. */
function agentFailureIn(input: Input): TurnFailure | null {
  const isFailure = input.kind === "activation_failed" || (input.kind === "failed" && input.turnId === null);
  return isFailure ? { code: input.code, message: input.message } : null;
}
