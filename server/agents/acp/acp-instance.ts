import { setTimeout as delay } from "node:timers/promises";
import { type ClientConnection, type ContentBlock, methods } from "@agentclientprotocol/sdk";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AcpAgent, ErrorCode } from "../../../generated/gateway/types.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { SecretValues } from "../../core/security/secret-values.ts";
import { type Fields, fieldsAt, fieldsOf, isRecord, objectsIn } from "../../core/util/objects.ts";
import { type KnownAgent, knownAgentOf } from "../known-agents.ts";
import type { Environment } from "../process/process-environment.ts";
import type { RunningProcess } from "../process/process-group.ts";
import {
  type AgentContext,
  AgentError,
  type AgentEvent,
  type AgentInstance,
  type TurnInput,
  type TurnOutput,
} from "../runtime/agent-runtime.ts";
import type { TurnHost } from "../runtime/turn-host.ts";
import type { TurnFailure, TurnOutcome } from "../runtime/turn-outcome.ts";
import { Terminals } from "../terminals/terminals.ts";
import { TurnCommands } from "../terminals/turn-commands.ts";
import { AcpTurn } from "./acp-turn.ts";
import { agentErrorOf } from "./agent-failure.ts";
import { AgentPrompts, PromptFailure } from "./agent-prompts.ts";
import { AgentSignals } from "./agent-signals.ts";
import { BackgroundTasks } from "./background-tasks.ts";
import { PendingUpdates, requireTurn, showsActivity } from "./pending-updates.ts";
import { AgentLog } from "./program/agent-log.ts";
import { AgentProcess } from "./program/agent-process.ts";
import { AgentStream } from "./program/agent-stream.ts";
import { ConfiguredSecrets } from "./program/configured-secrets.ts";
import { MAX_STDERR_LINE_UNITS } from "./program/run-program.ts";
import { StartProgress } from "./program/start-progress.ts";
import { promptContent, rejectClearCommand, slashCommandOf, withCommandLast, withMediaKept } from "./prompt-content.ts";
import { connectToAgent, isSlowRequest, type RequestContext } from "./requests/client-connection.ts";
import { HostedTerminals } from "./requests/hosted-terminals.ts";
import { PlanApproval } from "./requests/plan-approval.ts";
import { TerminalRequests } from "./requests/terminal-requests.ts";
import { SessionWriter } from "./session/agent-memory.ts";
import { AgentSetup } from "./session/agent-setup.ts";
import { Authentication } from "./session/authentication.ts";
import { ContextRestorer, showsAddition } from "./session/context-restorer.ts";
import { type OpenSession, openSession } from "./session/handshake.ts";
import { LoggedSubagents } from "./session/logged-subagents.ts";
import { Quota } from "./session/quota.ts";
import { deleteSessions } from "./session/session-deletion.ts";
import { TurnRunner } from "./turn-runner.ts";
import { Compactions, completesCompaction } from "./updates/compactions.ts";
import { keepLargeMedia } from "./updates/content-blocks.ts";
import { EventMapper } from "./updates/event-mapper.ts";
import type { ShownChecklist } from "./updates/plans.ts";
import { ResumedUsage } from "./updates/resumed-usage.ts";
import { SessionReports } from "./updates/session-reports.ts";
import { withStatusAsNotice } from "./updates/status-messages.ts";
import { SubagentSessions } from "./updates/subagent-sessions.ts";
import { TerminalOwners } from "./updates/terminal-owners.ts";
import type { UnfinishedCalls } from "./updates/tool-calls.ts";
import { UsageMeter } from "./updates/usage-meter.ts";

/** Time that a shutdown gives the agent to end its turn, in ms. */
const CANCEL_MS = 1_000;
/** Maximum time to wait at the end of a turn until its client has released the agent's terminals, in ms. */
const RELEASE_MS = 1_000;

/** Updates after a session was reopened belong to its replay until none has arrived for this long, in ms. */
const REPLAY_QUIET_MS = 100;

export interface AcpInstanceOptions {
  readonly entry: AcpAgent;
  readonly context: AgentContext;
  /** Absolute path of the workspace, with symbolic links resolved. */
  readonly root: string;
  /** Environment of commands in terminals. */
  readonly environment: Environment;
  /** Environment of the agent's program. */
  readonly ofAgent: Environment;
  readonly group: RunningProcess;
  /** MCP servers that have failed at this start. The first turn reports them. */
  readonly failures: readonly AgentEvent[];
  /** Events about what the agent lacks of its set-up. The first turn reports those that the former process did not have. */
  readonly notices: readonly AgentEvent[];
}

/** An agent that runs in its own process and speaks the Agent Client Protocol. */
export class AcpInstance implements AgentInstance, RequestContext {
  readonly root: string;
  readonly terminals: TerminalRequests;
  readonly subagents = new SubagentSessions(() => this.known?.omitsSubagentTokens === true);
  readonly exited: Promise<TurnFailure | null>;
  readonly #context: AgentContext;
  readonly planApproval: PlanApproval;
  readonly #secrets: ConfiguredSecrets;
  readonly #process: AgentProcess;
  readonly #terminals: Terminals;
  readonly #log: AgentLog;
  readonly #usage = new UsageMeter(() => this.known?.usageScope);
  readonly #unfinished: UnfinishedCalls = new Map();
  readonly #checklist: ShownChecklist = {};
  readonly #compactions = new Compactions();
  readonly #earlierTerminals = new Set<string>();
  readonly #setup: AgentSetup;
  readonly #reports: SessionReports;
  readonly #stream: AgentStream;
  readonly #connection: ClientConnection;
  readonly #authentication: Authentication;
  readonly #quota = new Quota((limits) => this.#context.limitsChanged?.(limits));
  /** Null once a turn has reported them. */
  #lacking: Pick<AcpInstanceOptions, "failures" | "notices"> | null;
  #session: OpenSession | null = null;
  #restorer: ContextRestorer | null = null;
  #writer: SessionWriter | null = null;
  #turn: AcpTurn | null = null;
  #lastTurn: AcpTurn | null = null;
  /** Settles when the last turn has ended. */
  #running: Promise<unknown> = Promise.resolve();
  readonly #prompts: AgentPrompts;
  readonly #failure: PromptFailure;
  readonly #runner: TurnRunner;
  readonly #commands: TurnCommands;
  readonly #tasks: BackgroundTasks;
  readonly #signals: AgentSignals;
  readonly #resumedUsage = new ResumedUsage();
  readonly #pending = new PendingUpdates();
  /** Time of the last replayed update. */
  #replayedAt = Number.NEGATIVE_INFINITY;
  /** Whether a turn was stopped, and neither a prompt nor the work of an earlier turn has begun another since. */
  #isStopped = false;

  constructor({ entry, context, root, environment, ofAgent, group, failures, notices }: AcpInstanceOptions) {
    this.root = root;
    this.#context = context;
    this.#terminals = new Terminals(context.sandbox);
    this.#lacking = { failures, notices };
    this.terminals = new TerminalRequests(root, this.#terminals, environment, context.launchSettings.rejectsCommands);
    this.#secrets = new ConfiguredSecrets(entry, process.env, context.launchSettings.secrets);
    const clean = (text: string) => this.#secrets.remove(text);
    this.#log = new AgentLog(context.warn, clean);
    this.#setup = new AgentSetup(context, knownAgentOf(entry));
    this.planApproval = new PlanApproval(this.#setup, (modeId) => {
      this.setMode(modeId).catch((error: unknown) => this.#log.warn("returning to the mode before a plan failed", String(error)));
    });
    this.#reports = new SessionReports((title) => {
      if (!showsAddition(title, context.launchSettings.instructions)) context.titleChanged?.(title);
    }, clean);
    this.#tasks = new BackgroundTasks({
      waitMs: Math.min(entry.backgroundMs ?? LIMITS.backgroundWait, LIMITS.backgroundWait),
      onChange: (work) => context.backgroundChanged?.(work),
      needTurn: () => void this.#needTurn(),
      clean,
    });
    this.#signals = new AgentSignals(this.#tasks);
    this.#failure = new PromptFailure({ known: () => this.known, cancel: () => this.#prompts.cancel(), clean });
    this.#stream = new AgentStream({
      stdin: group.stdin,
      stdout: group.stdout,
      onUpdate: (params) => {
        const kept = isRecord(params) && this.sessionId !== null ? keepLargeMedia(params["update"], context.keepFile) : undefined;
        if (kept !== undefined) return kept.then(() => this.#update(params));
        this.#update(params);
        return undefined;
      },
      onNotification: (notification) => {
        this.#quota.notified(notification);
        this.#failure.notified(notification);
        this.#authentication.notified(notification);
        if (notification.method !== methods.client.session.update) this.#runner.notified(notification, this.known);
        if (notification.method === this.known?.rawMessageMethod) this.#rawMessage(fieldsAt(notification.params, "message"));
      },
      readsErrorsAsText: () => this.#setup.readsErrorsAsText,
      onResult: (request, result) => {
        // The mode and the model of a sub-agent are not those of the session.
        if (!this.subagents.has(fieldsOf(request.params)["sessionId"])) this.#setup.answered(request, result);
      },
      isSlow: (method) => isSlowRequest(method, this.host !== null || this.#turn?.hosted.isUsed === true),
      ready: () => {
        const output = this.#turn?.output;
        // Any output resets the timeout for silent agents.
        output?.text("");
        if (output?.isReady && !this.#pending.isWaiting) return undefined;
        return Promise.resolve(output?.ready()).then(() => this.#pending.whenEmpty());
      },
      log: this.#log,
      clean,
      onText: (line) => {
        this.#authentication.printed(line);
        this.#process.lastOutput.push(line.slice(0, MAX_STDERR_LINE_UNITS), performance.now());
      },
    });
    const { readable, writable } = this.#stream.stream;
    this.#connection = connectToAgent({ readable: readable.pipeThrough(requireTurn(() => this.#needTurn())), writable }, this);
    this.#authentication = new Authentication({
      agent: this.#connection.agent,
      entry,
      setup: this.#setup,
      isPersonal: context.launchSettings.isPersonal,
      needsKey: context.launchSettings.needsKey,
      sandbox: context.sandbox,
      environment: ofAgent,
      sharesHome: context.launchSettings.home === undefined || context.launchSettings.home.mountsGatewayHome === true,
    });
    const [connection, authentication] = [this.#connection, this.#authentication];
    this.#prompts = new AgentPrompts({
      connection,
      authentication,
      failure: this.#failure,
      quota: this.#quota,
      sessionId: () => this.sessionId ?? "",
      known: () => this.known,
    });
    this.#commands = new TurnCommands(this.#terminals, context.sandbox, () => this.known?.commandVariable);
    this.#runner = new TurnRunner(
      this.#prompts,
      this.#commands,
      () => this.#restorer?.taken(),
      () => this.known?.forgetsCancelledPrompt === true,
    );
    const logged = new LoggedSubagents({
      sessionId: () => this.sessionId,
      resume: (sessionId) => connection.agent.request(methods.agent.session.resume, { sessionId, cwd: root, mcpServers: [] }),
      update: (update) => this.#update({ sessionId: this.sessionId, update }),
    });
    const onErrorLine = (line: string) => {
      if (this.known?.subagentLogEnvironment !== undefined && logged.read(line)) return false;
      // Healthy agents also write to standard error, and a failure quotes the last lines.
      this.#log.warn("agent wrote to standard error", line, "info");
      return true;
    };
    this.#process = new AgentProcess({ group, command: entry.command, isolation: context.launchSettings.isolation, clean, onErrorLine });
    this.exited = this.#watchExit();
  }

  get sessionId(): string | null {
    return this.#session?.sessionId ?? null;
  }

  get known(): KnownAgent | undefined {
    return this.#setup.known;
  }

  get isInPlace(): boolean {
    return this.#context.launchSettings.supportFolder !== undefined;
  }

  get secretValues(): SecretValues {
    return new SecretValues(this.#context.launchSettings.secrets);
  }

  get readsMissingFilesAsEmpty(): boolean {
    return this.known?.readsMissingFilesAsEmpty === true && !this.#setup.readsErrorsAsText;
  }

  get keepFile(): AgentContext["keepFile"] {
    return this.#context.keepFile;
  }

  get isAllowed(): AgentContext["isAllowed"] {
    return this.#context.isAllowed;
  }

  get turn(): AcpTurn | null {
    return this.#turn;
  }

  get isActive(): boolean {
    return this.#pending.isWaiting;
  }

  get host(): TurnHost | null {
    return this.#turn === null ? null : this.#context.host();
  }

  /**
   * Opens the agent's session. Must be called before `prompt`.
   *
   * @throws AgentError
   */
  async open(): Promise<void> {
    const opened = openSession(this.#connection.agent, this.#authentication, this.root, this.#context, () => this.known);
    const died = this.exited.then((failure) => {
      const message = failure?.message ?? this.#process.explain("exited with code 0 before it was ready.");
      throw new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
    });
    died.catch(() => undefined);
    const progress = new StartProgress(this.#process.lastOutput, this.#context.starting);
    try {
      this.#session = await Promise.race([opened, died, this.#authentication.blocked]);
      const { stored } = this.#session;
      this.#writer = new SessionWriter(this.#context, stored);
      this.#restorer = new ContextRestorer(this.#context, this.#session, this.#writer, this.#setup.readsResources);
      if (stored.cost !== undefined) this.#usage.cost.continueFrom(stored.cost);
      if (stored.tokens !== undefined) this.#usage.totals.continueFrom(stored.tokens);
      if (this.#session.isFormer) this.#replayedAt = performance.now();
    } catch (error) {
      // If the process has exited, report that instead of the closed connection.
      if (this.#connection.signal.aborted) await died;
      const { code, message } = agentErrorOf(error, "AGENT_UNAVAILABLE").failure;
      throw error instanceof AgentError && error.isSafe ? error : this.unready(message, code);
    } finally {
      progress.stop();
    }
  }

  /**
   * Lets the agent delete sessions of its former processes. Called instead of `open`.
   *
   * @throws AgentError
   */
  deleteCopies(sessionIds: readonly string[], known: KnownAgent | undefined): Promise<void> {
    return deleteSessions(this.#connection.agent, this.#authentication, sessionIds, known);
  }

  async hasBackgroundWork(): Promise<boolean> {
    return this.#tasks.isBusy || (await this.#commands.isAnyRunning());
  }

  /** Creates the error for an agent that is running but did not become ready. */
  unready(why: string, code: ErrorCode = "AGENT_UNAVAILABLE"): AgentError {
    const message = this.#process.explain(`did not become ready: ${safeMessage(this.#secrets.remove(why))}`);
    return new AgentError({ code, message }, { isSafe: true });
  }

  prompt(input: TurnInput, output: TurnOutput): Promise<TurnOutcome> {
    return this.#run(output, input);
  }

  listen(output: TurnOutput): Promise<TurnOutcome> {
    return this.#run(output, null);
  }

  finishSoon(isSilent = false): void {
    if (isSilent) this.#signals.forget();
    this.#turn?.finishSoon();
  }

  /**
   * Runs a turn.
   *
   * @param input null if the agent started the turn
   */
  #run(output: TurnOutput, input: TurnInput | null): Promise<TurnOutcome> {
    const now = () => performance.now();
    const terminals = new TerminalOwners({
      output,
      candidates: () => mapper.toolCallsWithoutTerminal,
      earlier: this.#earlierTerminals,
    });
    const onCommandLeft = (id: string, title: string | undefined) => this.#tasks.add(id, "command", title);
    const mapper: EventMapper = new EventMapper({
      root: this.root,
      output,
      usage: this.#usage,
      now,
      unfinished: this.#unfinished,
      checklist: this.#checklist,
      terminals,
      onCommandLeft,
      isStopped: () => turn.isCancelled,
    });
    const hosted = new HostedTerminals({ root: this.root, output: terminals, warn: (message, text) => this.#log.warn(message, text) });
    const turn = new AcpTurn(output, mapper, hosted, terminals, () => this.#signals.current);
    const isForbidden = input === null && this.#mustStayIdle;
    const defiesStop = isForbidden && this.#pending.isWaiting;
    this.#isStopped = isForbidden;
    if (this.#session?.canFork) this.#writer?.revise();
    this.#usage.beginTurn();
    this.#turn = turn;
    this.#terminals.output = terminals;
    const isSilent = input === null && !this.#pending.hasUpdates && !this.#signals.isResuming;
    for (const notice of this.#tasks.beginTurn(isSilent)) output.emit(notice);
    this.#pending.passTo(turn);
    if (input === null) this.#reports.passTo(output);
    const outcome = this.#runner.run(turn, input === null ? null : () => this.#blocksOf(turn, input)).finally(async () => {
      const { isUsed } = hosted;
      this.#writer?.setCost(this.#usage.cost.state);
      this.#writer?.setTokens(this.#usage.totals.state);
      const closed = hosted.close();
      if (isUsed) await this.#unlessExited(closed, RELEASE_MS);
      turn.end("The turn ended before the tool call was completed.");
      if (this.#turn !== turn) return;
      this.#turn = null;
      this.#lastTurn = turn;
      this.#terminals.output = null;
    });
    // Users have to see what the agent has done before it received the cancellation.
    if (defiesStop) this.cancel();
    const endTasks = (isComplete: boolean) => this.#tasks.endTurn(isComplete, this.#signals.isResuming);
    outcome.then(
      ({ kind }) => endTasks(kind === "complete"),
      () => endTasks(false),
    );
    // Store the total before the turn is charged, so that no later process counts it again.
    const stored = outcome.finally(() => this.#writer?.written);
    this.#running = stored.catch(() => undefined);
    return stored;
  }

  cancel(): void {
    this.#isStopped = true;
    this.#turn?.cancel();
    this.#runner.cancel();
    for (const id of this.#tasks.stopTurn()) if (this.subagents.has(id)) this.#prompts.cancelSession(id);
  }

  /** Whether a stop forbids the agent to work. It does so until the next prompt, except for work that an earlier turn has left behind. */
  get #mustStayIdle(): boolean {
    if (!this.#isStopped || this.#process.isShuttingDown) return false;
    if (this.#turn?.isCancelled) return true;
    return !this.#tasks.explainsWork && this.#terminals.running.length === 0;
  }

  /** Cancels work that the agent begins after a stop, as Claude Code does when it learns that its background command was killed. */
  #enforceStop(): void {
    if (this.#mustStayIdle) this.#prompts.cancelAny();
  }

  steer(content: string): boolean {
    const delivery = { isHeld: this.known?.takesGuidanceDuringCalls !== true, isInjected: this.#session?.canSteer === true };
    const isReadAtOnce = () => this.#setup.readsGuidanceAtOnce && this.#turn?.mapper.hasOpenToolCalls === false;
    return this.#runner.steer(content, { ...delivery, isReadAtOnce });
  }

  get untakenGuidance(): number {
    return this.#runner.untakenGuidance;
  }

  async setMode(modeId: string): Promise<void> {
    await this.#pending.readUntil(this.#prompts.set(methods.agent.session.setMode, { modeId }));
  }

  async setOption(configId: string, value: string | boolean): Promise<void> {
    const { method, params } = this.#setup.optionRequest(configId, value);
    const former = this.#setup.optionValue(configId);
    const { configOptions } = fieldsOf(await this.#pending.readUntil(this.#prompts.set(method, params)));
    if (former !== value && objectsIn(configOptions).some(({ id, currentValue }) => id === configId && currentValue === former)) {
      throw new AgentError({ code: "AGENT_FAILED", message: "The agent has kept the former value of the option." });
    }
  }

  /** Keeps the agent from asking a model for the title of its session. Never rejects, because older versions lack the method. */
  async preventTitle(): Promise<void> {
    const method = this.known?.titleMethod;
    if (method === undefined) return;
    await this.#connection.agent.request(method, { sessionId: this.#session?.sessionId, title: "Question" }).catch(() => undefined);
  }

  async close(): Promise<void> {
    if (!this.#process.isShuttingDown) {
      this.#beginShutdown();
      this.cancel();
      await this.#unlessExited(this.#running, CANCEL_MS);
      await this.#process.end(this.exited);
    }
    await this.exited;
  }

  async kill(): Promise<void> {
    this.#beginShutdown();
    await Promise.all([this.#process.kill(), this.#terminals.killAll(), this.exited]);
  }

  async #blocksOf(turn: AcpTurn, input: TurnInput): Promise<ContentBlock[]> {
    rejectClearCommand(input.text, this.known);
    // A fork must see the new revision before the agent has the prompt.
    if (this.#session?.canFork) await this.#writer?.written;
    const { supportFolder } = this.#context.launchSettings;
    const blocks = await promptContent(input, this.#session?.promptCapabilities ?? {}, this.root, turn.output, supportFolder);
    if (turn.isCancelled || this.#restorer === null) return blocks;
    const isCommand = slashCommandOf(input.text) !== undefined;
    const mayDiscard = isCommand && this.known?.discardsCommandContext === true;
    const completed = await this.#restorer.complete(blocks, (event) => turn.output.emit(event), mayDiscard);
    if (/^\/(compact|compress)(\s|$)/.test(input.text)) this.#restorer.forgetInstructions();
    // After `context.restored`, which must be the agent's first event.
    if (this.#lacking !== null && this.#writer !== null) {
      for (const event of [...this.#lacking.failures, ...this.#writer.replaceNotices(this.#lacking.notices)]) turn.output.emit(event);
      this.#lacking = null;
    }
    this.#reports.passTo(turn.output);
    if (isCommand && this.known?.readsCommandLast === true) return withCommandLast(completed);
    const reminder = isCommand || turn.isCancelled ? [] : this.#runner.takeReminder();
    return withMediaKept([...reminder, ...completed], this.known);
  }

  #update(params: unknown): void {
    if (!isRecord(params)) return;
    const { sessionId, update } = params;
    if (this.sessionId !== null && sessionId !== this.sessionId && !this.subagents.has(sessionId)) return;
    const wasWorking = this.#signals.isWorking;
    // Until its first turn, an agent may replay the states of its former process.
    if ((this.#turn ?? this.#lastTurn) !== null) this.#signals.update(fieldsOf(update), sessionId !== this.sessionId);
    const beginsWork = fieldsOf(update)["sessionUpdate"] === "tool_call" || (this.#signals.isWorking && !wasWorking);
    if (beginsWork && sessionId === this.sessionId) this.#enforceStop();
    for (const converted of this.subagents.convert(sessionId, this.#compactions.convert(withStatusAsNotice(update, this.known))))
      this.#handle(this.#failure.shown(converted));
    if (this.#turn !== null && sessionId === this.sessionId && completesCompaction(fieldsOf(update))) this.#restorer?.forgetInstructions();
  }

  #rawMessage(message: Fields): void {
    this.#signals.message(message);
    // Claude Code takes up a queued notification without reporting that it was idle.
    if (this.#signals.isWorking) this.#enforceStop();
    // The first output may take a minute.
    if (this.#turn === null && this.#signals.isResuming && !this.#mustStayIdle) void this.#needTurn();
    const usage = this.#resumedUsage.read(message);
    const event = usage && this.#turn && this.#usage.resumed(usage, this.#prompts.isPrompted);
    if (event) this.#turn?.output.emit(event);
  }

  #handle(update: unknown): void {
    // While the session is being opened, the agent may replay updates of its former process.
    const isOpening = this.sessionId === null;
    if (this.#setup.update(update)) return;
    this.planApproval.update(update);
    this.#reports.update(update, this.#turn?.output, this.known);
    if (isOpening) {
      this.#usage.replay(update);
      return;
    }
    if (this.#session?.isFormer === true && this.#turn === null && this.#lastTurn === null) this.#usage.replay(update);
    if (this.#prompts.isPrompted) this.#restorer?.taken();
    const isActive = showsActivity(update);
    // The output of a server must neither start turns nor keep one open.
    const isBackgroundOutput = this.#tasks.has(fieldsOf(update)["toolCallId"]);
    if (this.#turn === null && isBackgroundOutput && this.#pending.defer(update)) return;
    if (this.#turn !== null) {
      if (isActive && !isBackgroundOutput) this.#turn.recordActivity();
      this.#turn.mapper.update(update);
      this.#runner.notified({ method: methods.client.session.update, params: { update } }, this.known);
      if (isRecord(update) && update["sessionUpdate"] === "usage_update") {
        this.#writer?.setCost(this.#usage.cost.state);
        this.#restorer?.contextUsed(update["used"]);
      }
    } else if (isActive && !this.#process.isShuttingDown && !this.#isReplaying() && this.#lastTurn?.mapper.isRepeated(update) !== true) {
      this.#pending.add(update);
      this.#requestTurn();
    }
  }

  /** Waits for a turn if none is running, because users can only be asked during a turn. */
  async #needTurn(): Promise<void> {
    this.#turn?.recordActivity();
    this.#runner.asked();
    if (this.#turn !== null || this.#process.isShuttingDown || this.sessionId === null) return;
    const turn = this.#pending.turnForRequest();
    this.#requestTurn();
    await turn;
  }

  /** Reports that the agent is active without a turn. */
  #requestTurn(): void {
    this.#runner.activeAfterTurn();
    this.#context.activityStarted();
  }

  /** Whether an update without a prompt still belongs to the replay of the reopened session. */
  #isReplaying(): boolean {
    const now = performance.now();
    if (now - this.#replayedAt >= REPLAY_QUIET_MS) return false;
    this.#replayedAt = now;
    return true;
  }

  #beginShutdown(): void {
    this.#process.isShuttingDown = true;
    this.#pending.passTo(null);
  }

  /** Waits until the agent has exited, stops everything that it started, and returns the reason for the exit. */
  async #watchExit(): Promise<TurnFailure | null> {
    const end = await this.#process.whenEnded(this.#stream);
    // If the prompt was already answered, the turn completes normally.
    this.#turn?.agentEnded();
    this.#tasks.close();
    this.#pending.passTo(null);
    await this.#process.closeOutput();
    await this.#terminals.killAll();
    await this.#context.sandbox.close();
    void this.#turn?.hosted.close();
    this.#turn?.end("The agent exited before the tool call was completed.");
    this.#log.flush();
    return this.#process.failureOf(end, this.#prompts.isPrompted);
  }

  /** Waits for a promise, but at most `ms`, and only while the agent is running. */
  async #unlessExited(something: Promise<unknown>, ms: number): Promise<void> {
    await Promise.race([something, this.exited, delay(ms, undefined, { ref: false })]);
  }
}
