import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import type { McpServer } from "@agentclientprotocol/sdk";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { BackgroundWork, InlineAttachment, ModelUsage } from "../../../generated/gateway/types.ts";
import { startTimeout, untilAborted, waitAtMost } from "../../../packages/async/timeout.ts";
import { RESUME_MS } from "../../agents/acp/background-tasks.ts";
import type { DrivenAgent } from "../../agents/driven-agent.ts";
import { isOwnMachine } from "../../agents/process/process-environment.ts";
import { type AgentContext, AgentError, type AgentInstance, type TurnInput } from "../../agents/runtime/agent-runtime.ts";
import { withFrontEnd } from "../../agents/runtime/front-end.ts";
import type { TurnHost } from "../../agents/runtime/turn-host.ts";
import type { RequestAnswer, TurnFailure, TurnOutcome } from "../../agents/runtime/turn-outcome.ts";
import { createSandbox } from "../../agents/sandbox/create-sandbox.ts";
import type { SandboxSharing } from "../../agents/sandbox/sandbox-sharing.ts";
import { toMicros } from "../../billing/credits.ts";
import type { CreditNeed } from "../../billing/turn-charges.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { SecretValues } from "../../core/security/secret-values.ts";
import type { AcceptedTurn, StoredAttachment } from "../../core/storage/accepted-turn.ts";
import type { FileChange, FileVersions } from "../../files/workspace/versions/file-versions.ts";
import type { EndInput, Input } from "../state/session-machine.ts";
import type { SessionState } from "../state/session-state.ts";
import { agentFailure } from "./agent-failure.ts";
import { DrivenTurn, type OutputLog } from "./driven-turn.ts";
import { IdleWatch } from "./idle-watch.ts";
import { ProxyMeter } from "./proxy-meter.ts";
import { redactedContext } from "./redaction.ts";
import { SandboxReports } from "./sandbox-reports.ts";
import { AgentProfile, type RequestedChange } from "./settings/agent-profile.ts";
import type { WantedSetting } from "./settings/chosen-settings.ts";
import { awaitChange, SettingsRestorer } from "./settings/settings-restorer.ts";
import { SilenceWatch } from "./silence-watch.ts";

/** After the stop timeout of a turn, time left for storing the versions of its files, in ms. */
const CAPTURE_GRACE_MS = 3_000;
/** After the start timeout, time left for the agent to report why it was not ready, in ms. */
const START_GRACE_MS = 3_000;
/** Time for which a completed turn waits for its open requests to a model, in ms. Later ones are missing from its `usage`. */
const COMPLETE_GRACE_MS = 3_000;
/** The same for a turn that has not completed. Its requests are then cut off. */
const STOP_GRACE_MS = 500;
/** Time for which a session that closes waits for a turn to which its last requests can be charged, in ms. */
const CHARGE_GRACE_MS = 1_500;

/** The part of `AgentContext` that does not depend on the current turn or client. */
export type AgentEnvironment = Omit<
  AgentContext,
  "sandbox" | "mcpServers" | "host" | "starting" | "settingsChanged" | "commandsChanged" | "titleChanged" | "activityStarted"
> & {
  /** Settings to apply before the first turn. None by default. */
  readonly chosenSettings?: readonly WantedSetting[] | undefined;
};

export interface AgentDriverOptions {
  agent: DrivenAgent;
  log: OutputLog;
  /** Creates the workspace of the agent. */
  prepareWorkspace: (signal: AbortSignal) => Promise<AgentEnvironment>;
  /** See `AgentContext.mcpServers`. */
  mcpServers: () => readonly McpServer[];
  /** Returns the client that serves file and terminal requests of a turn; null if the gateway does. */
  hostOf: (turnId: string) => TurnHost | null;
  state: () => Pick<SessionState, "settings" | "commands" | "queue">;
  /** See `DrivenTurnOptions`. */
  whenFunded: (turnId: string, next?: ModelUsage) => Promise<void>;
  /** Returns true if `whenFunded` has nothing to wait for. */
  isFunded?: () => boolean;
  /** See `TurnCharges.cover`. */
  cover: (turnId: string, need: CreditNeed) => Promise<number>;
  files: Pick<FileVersions, "captureAll" | "captureOne">;
  /** Returns the path of a file that the session has stored by its hash. */
  pathOf: (hash: string) => string;
  /** Set if the session can have terminals in this process. */
  sharing?: SandboxSharing;
  /** Sends an input to the state machine. */
  report: (input: Input) => void;
  /** Logs a failure that is not reported to a client. */
  warn: (message: string, error: unknown) => void;
}

/**
 * Runs the agent of a session: starts it, sends it turns, enforces timeouts, shuts it down, and reports the results to the state
 * machine.
 */
export class AgentDriver {
  readonly #options: AgentDriverOptions;
  readonly #sandboxReports = new SandboxReports(
    () => this.#turn,
    (event) => this.#options.report({ kind: "limit_exceeded", event: this.#secrets.removeFrom(event) }),
  );
  readonly #meter = new ProxyMeter({ pricing: () => this.#options.agent.entry?.pricing, needTurn: () => this.#needTurn() });
  /** Resolved when the running turn has to end soon, also if requests to a model are open. */
  #hurry = Promise.withResolvers<void>();
  #instance: AgentInstance | undefined;
  #starting: AbortController | undefined;
  /** Receives the settings and commands of the current agent. An agent that is shutting down has none, so its reports are ignored. */
  #profile: AgentProfile | undefined;
  #restorer: SettingsRestorer | undefined;
  /** Values that the current agent has received and nobody may see. */
  #secrets = new SecretValues([]);
  #turn: DrivenTurn | undefined;
  /** Resolves when the end of the last turn has been reported. */
  #ending: Promise<void> = Promise.resolve();
  /** Aborts storing the file versions of a turn. */
  #captureStop = new AbortController();
  #silence: SilenceWatch | undefined;
  #stopTimer: NodeJS.Timeout | undefined;
  #idle: IdleWatch | undefined;
  /** Number of pieces of guidance that the agent has accepted in the running turn. */
  #acceptedGuidance = 0;
  /** Whether the last turn has completed without a stop. Only then may a request to a model follow it. */
  #isComplete = false;
  #stoppedTurnId: string | undefined;
  /** See `AcceptedTurn.chargedTo`. */
  #lastUserId: string | undefined;
  /** Number of changes of settings that the agent has not confirmed yet. */
  #openChanges = 0;
  /** Pending background work of the current agent. */
  #background: readonly BackgroundWork[] = [];

  constructor(options: AgentDriverOptions) {
    this.#options = options;
  }

  /** Starts the agent. Reports `activated` or `activation_failed`, unless the start is abandoned. */
  async activate(): Promise<void> {
    const starting = new AbortController();
    this.#starting = starting;
    this.#meter.open();
    let instance: AgentInstance;
    try {
      instance = await this.#start(starting);
    } catch (error) {
      if (starting.signal.aborted && this.#starting !== starting) return;
      this.#starting = undefined;
      this.#profile = undefined;
      this.#handOverReports();
      const failure = this.#sandboxReports.explainStart(this.#failureOf(error, "AGENT_UNAVAILABLE"));
      this.#options.report({ kind: "activation_failed", ...this.#secrets.removeFrom(failure) });
      return;
    }
    if (this.#starting !== starting) {
      await instance.kill();
      return;
    }
    this.#starting = undefined;
    this.#instance = instance;
    void instance.exited.then((failure) => this.#onExit(instance, failure));
    this.#startIdleTimer();
    this.#options.report({ kind: "activated" });
    this.reportUnpromptedActivity();
  }

  /** Aborts the start of the agent. Reports nothing. */
  abandon(): void {
    const starting = this.#starting;
    this.#starting = undefined;
    this.#profile = undefined;
    starting?.abort();
  }

  /**
   * Runs a turn, which a user or the agent itself has started. Reports `finished`, `failed`, `stop_timed_out` or `agent_exited` at its
   * end.
   */
  async prompt({ turnId, text, attachments = [], startedBy, userId, frontEnd }: AcceptedTurn): Promise<void> {
    const instance = this.#instance;
    if (instance === undefined) return;
    this.#idle?.stop();
    this.#isComplete = false;
    if (startedBy !== "agent") this.#lastUserId = userId;
    this.#acceptedGuidance = 0;
    const isUnprompted = startedBy === "agent";
    const turn = new DrivenTurn({
      turnId,
      log: this.#options.log,
      secrets: this.#secrets,
      report: this.#options.report,
      captureFile: (path) => this.#captureOne(turnId, path),
      onFlood: () => void this.#fail(turn, { code: "AGENT_FAILED", message: "The agent exceeded the output limit of a turn." }),
      onActivity: () => silence.reset(),
      onEvent: (event) => this.#sandboxReports.observe(event),
      whenFunded: (next) => this.#options.whenFunded(turnId, next),
      isFunded: () => this.#options.isFunded?.() === true,
      replacesUsage: (event) => this.#meter.replaces(event),
    });
    const { silenceMs } = this.#options.agent;
    const silence = new SilenceWatch({
      silenceMs,
      isWaiting: () => turn.isWaiting,
      onSilent: () => {
        // A turn that the agent has started by itself ends without an error: no user waits for it.
        if (isUnprompted) this.finishSoon(true);
        else void this.#fail(turn, { code: "UPSTREAM_TIMEOUT", message: `The agent was silent for ${Math.round(silenceMs / 1000)} s.` });
      },
    });
    this.#turn = turn;
    this.#captureStop = new AbortController();
    this.#silence = silence;
    this.#sandboxReports.flush();
    this.#hurry = Promise.withResolvers();
    if (!isUnprompted) this.#hurry.resolve();
    const payer = { turnId, userId: this.#lastUserId ?? userId };
    this.#meter.begin({
      // A turn that the agent has started also runs if its reservation was rejected, until it is stopped.
      covered: startedBy === "agent" ? 0 : toMicros(this.#options.agent.entry?.pricing?.reserve ?? "0"),
      startedByAgent: startedBy === "agent",
      cover: (need) => turn.waitFor(this.#options.cover(turnId, need)),
      emit: (event) => turn.emitCounted(event),
      // The end of the turn has to be charged first.
      chargeLate: (tokens) => void this.#ending.then(() => this.#options.report({ kind: "late_usage", usage: { ...payer, tokens } })),
    });
    const blocked = this.#restorer?.failure ?? null;
    // An agent that works by itself without its settings is shut down.
    if (blocked !== null && isUnprompted) return this.#fail(turn, blocked);
    let outcome: TurnOutcome;
    try {
      if (blocked !== null) throw new AgentError(blocked, { isSafe: true });
      const input = withFrontEnd({ text, attachments: attachments.map((attachment) => this.#local(attachment)) }, frontEnd);
      const playing = isUnprompted ? runUnprompted(instance, turn) : instance.prompt(input, turn);
      if (startedBy === "agent" && this.#options.state().queue.length > 0) this.finishSoon();
      const played = await playing;
      outcome = this.#secrets.removeFrom(played.kind === "failed" ? this.#sandboxReports.explain(played) : played);
    } catch (error) {
      outcome = { kind: "failed", ...this.#failureOf(error, "AGENT_FAILED") };
    }
    if (outcome.kind === "failed" && this.#turn === turn && !this.#meter.hasAgentRequests) this.#sandboxReports.showWithheld();
    if (!this.#meter.isIdle) {
      const grace = outcome.kind === "complete" ? COMPLETE_GRACE_MS : STOP_GRACE_MS;
      const idle = this.#meter.whenIdle();
      await Promise.race([idle, this.#hurry.promise.then(() => waitAtMost(idle, grace))]);
      if (this.#turn !== turn) return;
    }
    // A failed turn is free without usage.
    if (this.#turn === turn && (outcome.kind !== "failed" || this.#stoppedTurnId === turnId)) this.#meter.reportUnused();
    this.#isComplete = outcome.kind === "complete" && this.#stoppedTurnId !== turnId;
    this.reportBackground();
    await this.#endTurn(turn, { kind: "finished", turnId, outcome });
    this.#startIdleTimer();
    this.reportUnpromptedActivity();
  }

  #local(attachment: InlineAttachment | StoredAttachment): TurnInput["attachments"][number] {
    if ("data" in attachment) return attachment;
    const { hash, ...rest } = attachment;
    return { ...rest, path: this.#options.pathOf(hash) };
  }

  /** Asks for a turn to which requests of the key proxy can be charged. Returns false after a stop or failure, which they must not undo. */
  #needTurn(): boolean {
    if (this.#instance === undefined || !this.#isComplete) return false;
    this.reportUnpromptedActivity();
    return true;
  }

  /** Reports `unprompted_activity` if the agent is active without a turn, or if requests to a model need one. */
  reportUnpromptedActivity(): void {
    const isNeeded = this.#isComplete && this.#meter.needsTurn;
    if (!this.#instance?.isActive && !isNeeded) return;
    this.#options.report({ kind: "unprompted_activity", turnId: randomUUID(), chargedTo: this.#lastUserId });
  }

  /** Asks the agent to end a turn that it has started by itself, because another turn is queued or the agent is silent. */
  finishSoon(isSilent = false): void {
    this.#hurry.resolve();
    this.#instance?.finishSoon?.(isSilent);
  }

  /** Repeats the pending background work, which a gateway that has taken over since may not know. */
  reportBackground(): void {
    if (this.#background.length > 0) this.#options.report({ kind: "background", work: this.#background });
  }

  /** After a failed turn, an agent asks for no further one, although an earlier prompt may still wait for the end of its work. */
  #reportWorkEnd(): void {
    if (this.#background.length === 0) this.#options.report({ kind: "work_ended", turnId: randomUUID(), chargedTo: this.#lastUserId });
  }

  /** Asks the agent to end the turn. Reports `stop_timed_out` if the turn has not ended after `timeoutMs`. */
  cancel(turnId: string, timeoutMs: number): void {
    clearTimeout(this.#stopTimer);
    this.#stoppedTurnId = turnId;
    this.#isComplete = false;
    this.#hurry.resolve();
    this.#meter.stop();
    this.#instance?.cancel();
    const capture = this.#captureStop;
    setTimeout(() => capture.abort(), timeoutMs + CAPTURE_GRACE_MS).unref();
    this.#stopTimer = setTimeout(() => {
      if (this.#turn?.turnId !== turnId) return;
      this.#meter.reportUnused();
      void this.#endTurn(this.#turn, { kind: "stop_timed_out", turnId });
    }, timeoutMs);
  }

  /** Offers guidance to the agent. The end of the turn reports how much of it was taken, and the session keeps the rest. */
  steer(content: string): void {
    if (this.#turn !== undefined && this.#instance?.steer(content)) this.#acceptedGuidance++;
  }

  answer(requestId: string, answer: RequestAnswer): void {
    this.#turn?.answer(requestId, answer);
  }

  /**
   * Switches the agent to another mode. Resolves when the agent has confirmed the change.
   *
   * @throws GatewayError AGENT_UNAVAILABLE, AGENT_FAILED, UPSTREAM_TIMEOUT
   */
  setMode(modeId: string, userId: string): Promise<void> {
    return this.#change({ optionId: null, value: modeId, userId }, (instance) => instance.setMode?.(modeId));
  }

  /** Sets an option of the agent. Otherwise like `setMode`. */
  setOption(optionId: string, value: string | boolean, userId: string): Promise<void> {
    return this.#change({ optionId, value, userId }, (instance) => instance.setOption?.(optionId, value));
  }

  /** See `SessionDriver`. */
  flush(endsRequests = false): Promise<void> | undefined {
    this.#turn?.flush();
    if (!endsRequests) return undefined;
    const charged = this.#meter.close();
    return this.#meter.needsTurn ? waitAtMost(charged, CHARGE_GRACE_MS) : undefined;
  }

  /** Returns whether a shutdown would interrupt something other than a turn. */
  async hasBackgroundWork(): Promise<boolean> {
    return (await this.#instance?.hasBackgroundWork?.()) === true || this.#openChanges > 0;
  }

  /** Shuts down the agent. Reports `agent_exited`. */
  deactivate(): void {
    this.#clearTimers();
    this.#profile = undefined;
    this.#meter.end(false);
    this.#turn?.close();
    this.#turn = undefined;
    this.#instance?.close().catch((error: unknown) => this.#options.warn("shutting down an agent failed", error));
  }

  /** Kills the agent. Reports `agent_exited`. */
  kill(): void {
    this.#clearTimers();
    this.#captureStop.abort();
    this.#profile = undefined;
    this.#instance?.kill().catch((error: unknown) => this.#options.warn("killing an agent failed", error));
  }

  async #start(starting: AbortController, isRetry = false): Promise<AgentInstance> {
    const startMs = this.#options.agent.startMs ?? LIMITS.agentStartTimeout;
    const abort = () => starting.abort(new DOMException("The agent did not start in time.", "TimeoutError"));
    // The time for a repository and its set-up does not count against the agent.
    let stopWaiting = startTimeout(LIMITS.cloneTimeout + LIMITS.setupTimeout + startMs, abort);
    const late = () => new AgentError({ code: "AGENT_UNAVAILABLE", message: "The agent did not start in time." });
    try {
      const environment = await this.#options.prepareWorkspace(starting.signal);
      // Another start may have begun since this one was abandoned.
      if (starting.signal.aborted) throw late();
      this.#secrets = new SecretValues(environment.launchSettings.secrets);
      this.#sandboxReports.explainsLoopback = isOwnMachine(process.env) && environment.launchSettings.isolation?.sharesNetwork === false;
      stopWaiting();
      stopWaiting = startTimeout(startMs, abort);
      const started = this.#startWithSettings(environment, starting.signal);
      // Kill an agent that becomes ready after its start was aborted.
      started.then(
        (instance) => (starting.signal.aborted ? instance.kill() : undefined),
        () => undefined,
      );
      return await untilAborted(started, starting.signal).catch(async () => {
        const { failureFile } = environment.launchSettings;
        if (!isRetry && !starting.signal.aborted && failureFile !== undefined && existsSync(failureFile)) {
          stopWaiting();
          return this.#start(starting, true);
        }
        const instance = await waitAtMost(started, START_GRACE_MS);
        if (instance === undefined) throw late();
        return instance;
      });
    } finally {
      stopWaiting();
    }
  }

  async #startWithSettings({ chosenSettings = [], ...environment }: AgentEnvironment, signal: AbortSignal): Promise<AgentInstance> {
    const { agent, warn } = this.#options;
    const context = this.#createContext(environment);
    const restorer = new SettingsRestorer(chosenSettings, context.settingsChanged);
    this.#restorer = restorer;
    const settingsChanged: AgentContext["settingsChanged"] = (settings) => restorer.settingsChanged(settings);
    const secrets = this.#secrets;
    try {
      return await restorer.start(
        () => agent.runtime.start(redactedContext({ ...context, settingsChanged }, secrets)),
        signal,
        (message, error) => warn(message, secrets.removeFrom(agentFailure(error, "AGENT_FAILED"))),
      );
    } catch (error) {
      await context.sandbox.close();
      throw error;
    }
  }

  #createContext(environment: AgentEnvironment): AgentContext {
    const { agent, state, log, report, mcpServers, hostOf, sharing } = this.#options;
    const profile = new AgentProfile({ state, log, report, turn: () => this.#turn, now: () => performance.now() });
    this.#profile = profile;
    this.#background = [];
    const isCurrent = () => this.#profile === profile;
    return {
      ...environment,
      sandbox: createSandbox({
        ...environment,
        entry: agent.entry,
        meter: this.#meter,
        onSecrets: (secrets) => this.#secrets.add(secrets),
        share: sharing && { sharing, role: "agent" },
        mcpServers: mcpServers(),
        report: (event) => this.#sandboxReports.report(event),
        withhold: (notice) => this.#sandboxReports.withhold(notice),
      }),
      mcpServers: mcpServers(),
      host: () => (isCurrent() && this.#turn !== undefined ? hostOf(this.#turn.turnId) : null),
      starting: (elapsedMs, output) => {
        if (isCurrent()) report({ kind: "starting", elapsedMs, ...(output === undefined ? {} : { output }) });
      },
      settingsChanged: (settings) => {
        if (isCurrent()) profile.settings(settings);
      },
      commandsChanged: (commands) => {
        if (isCurrent()) profile.commands(commands);
      },
      limitsChanged: (limits) => {
        if (isCurrent()) report({ kind: "limits", limits: this.#secrets.removeFrom(limits) });
      },
      titleChanged: (title) => {
        if (isCurrent()) report({ kind: "title", title });
      },
      backgroundChanged: (work) => {
        if (!isCurrent()) return;
        this.#background = this.#secrets.removeFrom(work);
        report({ kind: "background", work: this.#background });
        if (work.length === 0 && this.#turn === undefined) setTimeout(() => isCurrent() && this.#reportWorkEnd(), RESUME_MS).unref();
      },
      outdated: () => {
        if (isCurrent()) report({ kind: "outdated" });
      },
      activityStarted: () => {
        if (!isCurrent()) return;
        this.#hurry.resolve();
        this.reportUnpromptedActivity();
      },
    };
  }

  async #change(change: RequestedChange, run: (instance: AgentInstance) => Promise<void> | undefined): Promise<void> {
    const instance = this.#instance;
    const profile = this.#profile;
    if (instance === undefined || profile === undefined) throw new GatewayError("AGENT_UNAVAILABLE", "The agent is being shut down.");
    this.#openChanges++;
    try {
      await profile.attribute(change, async () => {
        await awaitChange(instance, run(instance));
        if (this.#profile === profile) this.#restorer?.chosen(change.optionId);
      });
    } catch (error) {
      const { code, message } = this.#failureOf(error, "AGENT_FAILED");
      throw new GatewayError(code, message);
    } finally {
      this.#openChanges--;
    }
  }

  async #onExit(instance: AgentInstance, exit: TurnFailure | null): Promise<void> {
    if (this.#instance !== instance) return;
    const failure = this.#secrets.removeFrom(exit && this.#sandboxReports.explain(exit));
    this.#instance = undefined;
    this.#profile = undefined;
    // A turn that has completed stays completed if its agent exits while the file versions are being stored.
    await this.#ending;
    this.#handOverReports();
    if (this.#turn !== undefined) await this.#endTurn(this.#turn, { kind: "agent_exited", failure }, instance);
    else this.#options.report({ kind: "agent_exited", failure });
    this.#clearTimers();
  }

  /** Passes the events that wait for a turn to the session. An agent host drops this driver when its agent has ended. */
  #handOverReports(): void {
    const events = this.#sandboxReports.takeHeld();
    if (events.length > 0) this.#options.report({ kind: "held", events: this.#secrets.removeFrom(events) });
  }

  /** Ends a turn whose agent timed out or exceeded a limit. */
  async #fail(turn: DrivenTurn, failure: TurnFailure): Promise<void> {
    await this.#endTurn(turn, { kind: "failed", turnId: turn.turnId, ...failure });
  }

  /**
   * Ends the running turn: writes its buffered output, stores its file versions, then reports `how` it ended. Further output is
   * ignored.
   */
  #endTurn(turn: DrivenTurn, how: EndInput, instance: AgentInstance | undefined = this.#instance): Promise<void> {
    if (this.#turn !== turn) return Promise.resolve();
    const takenGuidance = Math.max(this.#acceptedGuidance - (instance?.untakenGuidance ?? 0), 0);
    this.#clearTimers();
    this.#meter.end(this.#isComplete);
    turn.close();
    this.#turn = undefined;
    this.#ending = this.#captureFiles(turn.turnId).then(() => this.#options.report({ ...how, takenGuidance }));
    return this.#ending;
  }

  /** Stores the versions of the files that a turn has changed, and reports those that could not be stored. */
  async #captureFiles(turnId: string): Promise<void> {
    try {
      await this.#options.files.captureAll(this.#captureStop.signal, {
        changed: (change) => this.#reportChange(turnId, change),
        skipped: (files) => this.#options.report({ kind: "update", event: { type: "files_skipped", turnId, ...files } }),
      });
    } catch (error) {
      this.#options.warn("storing file versions failed", error);
    }
  }

  async #captureOne(turnId: string, path: string): Promise<void> {
    const change = await this.#options.files.captureOne(path);
    if (change !== null) this.#reportChange(turnId, change);
  }

  #reportChange(turnId: string, change: FileChange): void {
    this.#options.report({ kind: "update", event: { type: "file_changed", turnId, ...change } });
  }

  /** Converts an error caused by the agent to a failure that clients may see. */
  #failureOf(error: unknown, code: "AGENT_UNAVAILABLE" | "AGENT_FAILED"): TurnFailure {
    return this.#secrets.removeFrom(this.#sandboxReports.explain(agentFailure(error, code)));
  }

  #startIdleTimer(): void {
    this.#idle?.stop();
    if (this.#instance === undefined) return;
    const { idleMs = LIMITS.agentIdle, backgroundMs = LIMITS.agentBackground } = this.#options.agent;
    const hasBackgroundWork = () => this.hasBackgroundWork();
    this.#idle = new IdleWatch({ idleMs, backgroundMs, hasBackgroundWork, onIdle: () => this.#options.report({ kind: "idle" }) });
  }

  #clearTimers(): void {
    this.#silence?.stop();
    clearTimeout(this.#stopTimer);
    this.#idle?.stop();
  }
}

async function runUnprompted(instance: AgentInstance, turn: DrivenTurn): Promise<TurnOutcome> {
  return (await instance.listen?.(turn)) ?? { kind: "complete", stopReason: "end_turn" };
}
