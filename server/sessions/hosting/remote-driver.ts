import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { MISSING_AGENT } from "../../agents/driven-agent.ts";
import type { PodiumAccess } from "../../agents/podium/podium.ts";
import { AgentError, type BackgroundResult, type Conversation } from "../../agents/runtime/agent-runtime.ts";
import type { TurnFailure } from "../../agents/runtime/turn-outcome.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import type { CaptureReport } from "../../files/workspace/file-versions.ts";
import type { AgentDriver, AgentDriverOptions } from "../agent/agent-driver.ts";
import type { SessionDriver } from "../agent/session-driver.ts";
import type { SessionLog } from "../log/session-log.ts";
import type { SessionState, TurnEventBody } from "../state/session-state.ts";
import type { AgentHosts, FormerAgent } from "./agent-hosts.ts";
import { OpenCalls, outcomeOf, sentArguments } from "./calls.ts";
import { abilitiesOf, callClient } from "./client-calls.ts";
import type { HostLink, HostListener, HostMessage } from "./host-link.ts";
import type { Call } from "./host-protocol.ts";
import { InputReceipts } from "./input-receipts.ts";

/** Time in which an agent host has to send the output of an agent whose session is closed, in ms. */
const FLUSH_MS = 2_000;
const HOST_ENDED: TurnFailure = { code: "AGENT_FAILED", message: "The process that runs the agents exited." };
const HOST_OUTDATED: TurnFailure = { code: "AGENT_UNAVAILABLE", message: "The gateway was upgraded while the agent started. Try again." };

export interface RemoteDriverOptions extends Omit<AgentDriverOptions, "agent" | "log" | "pathOf" | "state"> {
  readonly hosts: Pick<AgentHosts, "own" | "podium">;
  /** Returns the current entry of the agent; null if it is no longer in the catalogue. */
  readonly entry: () => Promise<AgentConfig | null>;
  readonly log: SessionLog;
  readonly state: () => SessionState;
  readonly conversation: Conversation;
  /** See `AgentContext.startInBackground`. A repeated call has the same ID. */
  readonly startInBackground?: (processId: string, command: string) => Promise<BackgroundResult | undefined>;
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

  constructor(options: RemoteDriverOptions) {
    this.#options = options;
  }

  async activate(): Promise<void> {
    const start = ++this.#start;
    const { hosts, mcpServers, report, warn } = this.#options;
    let link: HostLink;
    let entry: AgentConfig | null;
    try {
      entry = await this.#options.entry();
      if (start !== this.#start) return;
      if (entry === null) return report({ kind: "activation_failed", ...MISSING_AGENT });
      link = await hosts.own({ sessionId: this.#sessionId, entry });
    } catch (error) {
      warn("starting the agent host failed", error);
      if (start === this.#start) report({ kind: "activation_failed", code: "AGENT_UNAVAILABLE", message: "The agent host did not start." });
      return;
    }
    if (start !== this.#start) return;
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
    if (turn.startedBy === "agent" && this.#options.state().queue.length > 0) this.finishSoon();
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

  /** Waits for the output of the agent. An agent host that is suspended does not delay the end of a session for long. */
  async flush(endsRequests = false): Promise<void> {
    await waitAtMost(this.#call("flush", [endsRequests]), FLUSH_MS);
  }

  /** Reports to the agent host which requests the client of a turn serves. */
  clientChanged(turnId: string): void {
    const client = this.#options.hostOf(turnId);
    this.#link?.send({ type: "client", sessionId: this.#sessionId, turnId, client: client === null ? null : abilitiesOf(client) });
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
    const { report, warn } = this.#options;
    switch (message.type) {
      case "input":
        report(message.input);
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
        warn(message.message, message.detail);
        break;
    }
  }

  hostEnded(): void {
    this.#link = null;
    this.#receipts = null;
    this.#handle();
    this.#calls.fail({ kind: "agent", ...HOST_ENDED, isSafe: true });
    for (const answering of this.#answering.values()) answering.abort();
    const { state, report } = this.#options;
    if (state().status === "activating") report({ kind: "activation_failed", ...HOST_ENDED });
    else report({ kind: "agent_exited", failure: HOST_ENDED });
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

  async #call(method: string, args: unknown[]): Promise<void> {
    const link = this.#link;
    if (link === null) return;
    await this.#calls.make(method, args, (call) => link.send({ type: "call", sessionId: this.#sessionId, ...call }));
  }

  async #answerCall({ id, method, args }: Call): Promise<void> {
    const answering = new AbortController();
    this.#answering.set(id, answering);
    const link = this.#link;
    const outcome = await outcomeOf(() => this.#run(method, args, answering.signal));
    this.#answering.delete(id);
    link?.send({ type: "result", sessionId: this.#sessionId, id, outcome });
  }

  /** Appends what `FileVersions` reports to the running turn. */
  #captureReport(): CaptureReport {
    const { state, report } = this.#options;
    const add = (event: Extract<TurnEventBody, { type: "file_changed" | "files_skipped" }>) => report({ kind: "update", event });
    const turnId = state().active?.turn.turnId ?? "";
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
      if (!(error instanceof StorageError) || error.failure !== "delayed") throw error;
    });
  }

  async #run(method: string, args: readonly unknown[], signal: AbortSignal): Promise<unknown> {
    const { hosts, prepareWorkspace, conversation, files, hostOf, whenFunded, cover } = this.#options;
    switch (method) {
      case "prepareWorkspace": {
        const { workspace, provisions, chosenSettings } = await prepareWorkspace(signal);
        this.isUnisolated = provisions.isolation === undefined;
        const needsIsolation = provisions.isolation !== undefined || provisions.home !== undefined;
        if (needsIsolation && !this.#link?.canIsolate) throw new AgentError(HOST_OUTDATED, { isSafe: true });
        return { workspace, provisions, chosenSettings };
      }
      case "conversation":
        return askConversation(conversation, args);
      case "instances": {
        const [name, ...rest] = args as [keyof PodiumAccess["records"], string, string];
        return hosts.podium?.records[name](...rest);
      }
      case "startInBackground":
        return this.#options.startInBackground?.(...(args as [string, string]));
      case "whenFunded":
        return whenFunded(...(args as Parameters<typeof whenFunded>));
      case "cover":
        return cover(...(args as Parameters<typeof cover>));
      case "captureAll":
        await files.captureAll(signal, this.#captureReport());
        return this.#versionsCommitted();
      case "captureOne": {
        const change = await files.captureOne(args[0] as string);
        if (change !== null) this.#captureReport().changed(change);
        return this.#versionsCommitted();
      }
      case "client": {
        const [turnId, request, ...rest] = args as [string, string, ...unknown[]];
        const client = hostOf(turnId);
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
