import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import { isDelayed } from "../../../packages/event-log/storage-error.ts";
import { MISSING_AGENT } from "../../agents/driven-agent.ts";
import type { PodiumAccess } from "../../agents/podium/podium.ts";
import {
  AgentError,
  type BackgroundResult,
  type Conversation,
  type McpToken,
  type McpTokenRequest,
  type ReadConfig,
} from "../../agents/runtime/agent-runtime.ts";
import type { TurnFailure } from "../../agents/runtime/turn-outcome.ts";
import type { TurnCharges } from "../../billing/turn-charges.ts";
import type { Logger } from "../../core/observability/logger.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import type { CaptureReport } from "../../files/workspace/versions/file-versions.ts";
import type { AgentDriver, AgentDriverOptions } from "../agent/agent-driver.ts";
import type { SessionDriver } from "../agent/session-driver.ts";
import type { TurnHosts } from "../agent/turn-hosts.ts";
import { EarlierConversation } from "../history/earlier-conversation.ts";
import type { FormerAgent } from "../hosting/agent-hosts.ts";
import { callClient, callOutcome, clientAbilities, OpenCalls, sentArguments } from "../hosting/calls.ts";
import type { HostLink, HostListener, HostMessage } from "../hosting/host-link.ts";
import type { Call } from "../hosting/host-protocol.ts";
import { InputReceipts } from "../hosting/input-receipts.ts";
import type { SessionLog } from "../log/session-log.ts";
import type { SessionServices } from "../session-services.ts";
import type { TurnEventBody } from "../state/session-state.ts";
import type { SessionLoop } from "./session-loop.ts";
import type { SessionWorkspace } from "./session-workspace.ts";
import type { TurnControl } from "./turn-control.ts";

/** Time in which an agent host has to send the output of an agent whose session is closed, in ms. */
const FLUSH_MS = 2_000;
const HOST_ENDED: TurnFailure = { code: "AGENT_FAILED", message: "The process that runs the agents exited." };

export interface RemoteDriverOptions extends Pick<AgentDriverOptions, "mcpServers"> {
  readonly services: SessionServices;
  readonly agentType: string;
  readonly loop: SessionLoop;
  readonly log: SessionLog;
  readonly workspace: SessionWorkspace;
  readonly charges: TurnCharges;
  readonly turnHosts: TurnHosts;
  readonly turn: Pick<TurnControl, "isAllowed">;
  readonly logger: Logger;
  /** See `AgentContext.startInBackground`. A repeated call has the same ID. */
  readonly startInBackground: (processId: string, command: string) => Promise<BackgroundResult>;
  readonly readConfig: ReadConfig;
  /** See `AgentContext.mcpToken`. */
  readonly mcpToken: (request: McpTokenRequest) => Promise<McpToken>;
}

/** Drives the agent of a session in an agent host, so that it outlives the gateway. */
export class RemoteDriver implements SessionDriver, HostListener {
  isUnisolated = true;
  readonly #options: RemoteDriverOptions;
  readonly #calls = new OpenCalls();
  /** Calls of the agent host that are being answered. */
  readonly #answering = new Map<number, AbortController>();
  #link: HostLink | null = null;
  #receipts: InputReceipts | null = null;
  /** Messages that were not handled yet. */
  readonly #received: HostMessage[] = [];
  /** Whether the connection to the agent host is full. */
  #isDraining = false;
  /** Number of the latest start. An earlier one has been abandoned. */
  #start = 0;
  /** `SessionState.activations` of the agent that the linked host has got. */
  #activation = 0;

  constructor(options: RemoteDriverOptions) {
    this.#options = options;
  }

  async activate(): Promise<void> {
    const start = ++this.#start;
    const { services, agentType, loop, log, mcpServers, logger } = this.#options;
    let link: HostLink;
    let entry: AgentConfig | null;
    try {
      entry = (await services.catalogues.of(log.tenantId, agentType)).outliving(agentType);
      if (start !== this.#start) return;
      if (entry === null) return loop.dispatch({ kind: "activation_failed", ...MISSING_AGENT });
      link = await services.hosts.own({ sessionId: this.#sessionId, entry });
    } catch (error) {
      logger.warn({ error }, "starting the agent host failed");
      if (start === this.#start)
        loop.dispatch({ kind: "activation_failed", code: "AGENT_UNAVAILABLE", message: "The agent host did not start." });
      return;
    }
    if (start !== this.#start) return;
    this.#activation = loop.state.activations;
    this.#use(link);
    link.send({ type: "start", sessionId: this.#sessionId, entry, mcpServers: mcpServers() });
  }

  /** Continues with an agent that has outlived the former gateway. */
  resume({ link, agent }: FormerAgent): void {
    this.isUnisolated = agent.isolation === undefined;
    this.#use(link);
    link.send({ type: "resume", sessionId: this.#sessionId, seq: this.#options.log.committedSeq });
  }

  abandon(): void {
    this.#start++;
    this.#command("abandon");
  }

  async prompt(turn: AcceptedTurn): Promise<void> {
    this.clientChanged(turn.turnId);
    this.#command("prompt", turn);
    if (turn.startedBy === "agent" && this.#options.loop.state.queue.length > 0) this.finishSoon();
  }

  reportUnpromptedActivity(): void {
    this.#command("reportUnpromptedActivity");
  }

  finishSoon(): void {
    this.#command("finishSoon");
  }

  cancel(...args: Parameters<AgentDriver["cancel"]>): void {
    this.#command("cancel", ...args);
  }

  steer(...args: Parameters<AgentDriver["steer"]>): void {
    this.#command("steer", ...args);
  }

  answer(...args: Parameters<AgentDriver["answer"]>): void {
    this.#command("answer", ...args);
  }

  outdate(): void {
    this.#command("outdate");
  }

  detach(): void {
    this.#link?.forget(this.#sessionId, this);
  }

  deactivate(): void {
    this.#command("deactivate");
  }

  kill(): void {
    this.#command("kill");
  }

  async setMode(...args: Parameters<AgentDriver["setMode"]>): Promise<void> {
    await this.#call("setMode", args);
  }

  async setOption(...args: Parameters<AgentDriver["setOption"]>): Promise<void> {
    await this.#call("setOption", args);
  }

  async hasBackgroundWork(): Promise<boolean> {
    return (await this.#call("hasBackgroundWork", [])) !== false;
  }

  /** Waits for the output of the agent. An agent host that is suspended does not delay the end of a session for long. */
  async flush(endsRequests = false): Promise<void> {
    await waitAtMost(this.#call("flush", [endsRequests]), FLUSH_MS);
  }

  /** Reports to the agent host which requests the client of a turn serves. */
  clientChanged(turnId: string): void {
    const client = this.#options.turnHosts.of(turnId);
    this.#link?.send({ type: "client", sessionId: this.#sessionId, turnId, client: client === null ? null : clientAbilities(client) });
  }

  announce(messages: readonly HostMessage[]): void {
    if (!this.#isDraining) this.#receipts?.announce(messages);
  }

  receive(messages: readonly HostMessage[]): void {
    this.#received.push(...messages);
    if (!this.#isDraining) this.#handle();
  }

  /** Handles what was received, once the agent host knows which of its inputs the next commit contains. */
  #handle(): void {
    const link = this.#link;
    const receipts = this.#receipts;
    if (link !== null && receipts?.take(this.#received) === false) {
      this.#isDraining = true;
      void link.drained().then(() => {
        this.#isDraining = false;
        this.#handle();
      });
      return;
    }
    const messages = this.#received.splice(0);
    for (const message of messages) this.#handleOne(message);
    receipts?.appended(messages);
  }

  #handleOne(message: HostMessage): void {
    const { loop, logger } = this.#options;
    switch (message.type) {
      case "input":
        loop.dispatch(message.input);
        break;
      case "call":
        void this.#answerCall(message);
        break;
      case "abort":
        this.#answering.get(message.id)?.abort();
        break;
      case "result":
        this.#calls.settle(message.id, message.outcome);
        break;
      case "warn":
        logger[message.level ?? "warn"]({ error: message.detail }, message.message);
        break;
    }
  }

  hostEnded(): void {
    this.#link = null;
    this.#receipts = null;
    this.#handle();
    this.#calls.fail({ kind: "agent", ...HOST_ENDED, isSafe: true });
    for (const answering of this.#answering.values()) answering.abort();
    const { loop, workspace } = this.#options;
    const activation = this.#activation;
    const report = () => {
      // The next agent may still wait for a slot, and then starts in another host.
      if (loop.state.activations !== activation) return;
      if (loop.state.status === "activating") loop.dispatch({ kind: "activation_failed", ...HOST_ENDED });
      else loop.dispatch({ kind: "agent_exited", failure: HOST_ENDED });
    };
    const endsTurn = loop.state.status === "running" || loop.state.status === "waiting";
    const stored = endsTurn ? workspace.storeOrWarn() : null;
    if (stored === null) report();
    else void stored.then(report);
  }

  get #sessionId(): string {
    return this.#options.log.id;
  }

  #use(link: HostLink): void {
    if (this.#link !== link) {
      this.#link?.forget(this.#sessionId, this);
      this.#receipts = new InputReceipts(link, this.#options.log);
    }
    this.#link = link;
    link.listen(this.#sessionId, this);
  }

  #command(name: string, ...args: unknown[]): void {
    this.#link?.send({ type: "command", sessionId: this.#sessionId, name, args: sentArguments(args) });
  }

  async #call(method: string, args: unknown[]): Promise<unknown> {
    const link = this.#link;
    if (link === null) return;
    return this.#calls.make(method, args, (call) => link.send({ type: "call", sessionId: this.#sessionId, ...call }));
  }

  async #answerCall({ id, method, args }: Call): Promise<void> {
    const answering = new AbortController();
    this.#answering.set(id, answering);
    const link = this.#link;
    const outcome = await callOutcome(() => this.#run(method, args, answering.signal));
    this.#answering.delete(id);
    link?.send({ type: "result", sessionId: this.#sessionId, id, outcome });
  }

  /** Appends what `FileVersions` reports to the running turn. */
  #captureReport(): CaptureReport {
    const { loop } = this.#options;
    const add = (event: Extract<TurnEventBody, { type: "file_changed" | "files_skipped" }>) => loop.dispatch({ kind: "update", event });
    const turnId = loop.state.active?.turn.turnId ?? "";
    return {
      changed: (change) => add({ type: "file_changed", turnId, ...change }),
      skipped: (files) => add({ type: "files_skipped", turnId, ...files }),
    };
  }

  /**
   * Waits until the events about files are committed. The agent host does not hold them, and repeats only calls without a result. On a full
   * disk the agent continues, and the events are committed later.
   */
  async #versionsCommitted(): Promise<void> {
    await this.#options.log.whenPersisted().catch((error: unknown) => {
      if (!isDelayed(error)) throw error;
    });
  }

  async #run(method: string, args: readonly unknown[], signal: AbortSignal): Promise<unknown> {
    const { services, workspace, charges, turnHosts } = this.#options;
    switch (method) {
      case "prepareWorkspace": {
        const { workspace: folder, launchSettings, chosenSettings } = await workspace.prepare(signal);
        this.isUnisolated = launchSettings.isolation === undefined;
        return { workspace: folder, provisions: launchSettings, chosenSettings };
      }
      case "conversation":
        return askConversation(new EarlierConversation(services.storage, this.#sessionId), args);
      case "instances": {
        const [name, ...rest] = args as [keyof PodiumAccess["records"], string, string];
        return services.hosts.podium?.records[name](...rest);
      }
      case "startInBackground":
        return this.#options.startInBackground(...(args as [string, string]));
      case "mcpToken":
        return this.#options.mcpToken(args[0] as McpTokenRequest);
      case "readConfig":
        return this.#options.readConfig(args[0] as string | null);
      case "isAllowed":
        return this.#options.turn.isAllowed(...(args as Parameters<TurnControl["isAllowed"]>));
      case "whenFunded":
        return charges.whenFunded(...(args as Parameters<TurnCharges["whenFunded"]>));
      case "cover":
        return charges.cover(...(args as Parameters<TurnCharges["cover"]>));
      case "captureAll":
        await workspace.captureAll(signal, this.#captureReport());
        return this.#versionsCommitted();
      case "captureOne": {
        const change = await workspace.captureOne(args[0] as string);
        if (change !== null) this.#captureReport().changed(change);
        return this.#versionsCommitted();
      }
      case "client": {
        const [turnId, request, ...rest] = args as [string, string, ...unknown[]];
        const client = turnHosts.of(turnId);
        if (client === null)
          throw new AgentError({ code: "AGENT_FAILED", message: "The client is no longer connected." }, { isSafe: true });
        return callClient(client, request, rest, signal);
      }
      default:
        throw new Error(`The agent host called ${method}, which does not exist.`);
    }
  }
}

/** Runs a method of a conversation. Files are sent as base64. */
async function askConversation(conversation: Conversation, [method, ...args]: readonly unknown[]): Promise<unknown> {
  if (method === "file") return (await conversation.file(args[0] as string))?.toString("base64") ?? null;
  if (method === "cost") return conversation.cost();
  if (method === "events") return conversation.events(...(args as Parameters<Conversation["events"]>));
  return method === "count" ? conversation.count() : conversation.newest(args[0] as number);
}
