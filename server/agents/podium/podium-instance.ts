import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { promptContent } from "../acp/prompt-content.ts";
import type { AgentContext, AgentInstance, TurnInput, TurnOutput } from "../runtime/agent-runtime.ts";
import { emptyContext } from "../runtime/agent-runtime.ts";
import type { TurnFailure, TurnOutcome } from "../runtime/turn-outcome.ts";
import { AgentConnection } from "./agent-connection.ts";
import { FileMirror } from "./file-mirror.ts";
import type { OpenedInstance, StoredInstance } from "./open-instance.ts";
import type { PodiumAccess } from "./podium.ts";
import { failure } from "./podium-client.ts";
import { cancelMessage, earlierMessages, processMessage, steerMessage } from "./podium-messages.ts";
import { PodiumTurn } from "./podium-turn.ts";

/** Time in which an agent must end a stopped turn, in ms. */
const STOP_MS = 2_000;
/** Maximum time to receive files after a user has stopped a turn, in ms. The next turn receives the others. */
const STOPPED_DOWNLOAD_MS = 2_000;

export interface PodiumInstanceOptions {
  readonly podium: PodiumAccess;
  readonly context: AgentContext;
  /** Finds the session's instance, or starts one. */
  readonly open: (signal: AbortSignal) => Promise<OpenedInstance>;
}

/** An agent that runs on Podium. */
export class PodiumInstance implements AgentInstance {
  readonly exited: Promise<TurnFailure | null>;
  readonly #options: PodiumInstanceOptions;
  readonly #resolveExited: (failure: TurnFailure | null) => void;
  readonly #closed = new AbortController();
  #opened: OpenedInstance | null = null;
  #mirror: FileMirror | null = null;
  #connection: AgentConnection | null = null;
  #turn: PodiumTurn | null = null;
  /** Whether the agent has to learn the conversation, or users that it has not forgotten it. */
  #isContextDue = true;
  /** Whether the instance may have files that were not received. */
  #isStale = false;
  /** Whether the instance has received a turn whose end did not arrive, so that its messages could be taken for those of the next turn. */
  #isWorking = false;
  #lastEnd = "";
  /** Guidance for a turn that the agent has not received yet; null if there is none. */
  #earlyGuidance: string[] | null = null;

  constructor(options: PodiumInstanceOptions) {
    this.#options = options;
    const { promise, resolve } = Promise.withResolvers<TurnFailure | null>();
    this.exited = promise;
    this.#resolveExited = resolve;
  }

  /**
   * Connects to the instance, unless the connection is open.
   *
   * @throws AgentError
   */
  async connect(signal: AbortSignal): Promise<void> {
    if (this.#connection?.isOpen) return;
    this.#disconnect();
    const { podium, context, open } = this.#options;
    const opened = await open(signal);
    if (opened.instanceId !== this.#opened?.instanceId) {
      this.#opened = opened;
      this.#isContextDue = true;
      this.#isWorking = opened.isWorking === true;
      this.#isStale = this.#isWorking;
      this.#mirror = new FileMirror({
        client: podium.client,
        instanceId: opened.instanceId,
        workspace: context.workspace,
        files: opened.files,
        onProgress: () => this.#turn?.output.text(""),
        warn: context.warn,
      });
    }
    const socket = await podium.client.connect(opened.instanceId);
    const connection = new AgentConnection(socket, {
      onMessage: (text) => this.#turn?.receive(text),
      ready: async () => this.#turn?.output.ready(),
      onLost: () => {
        const isSent = this.#earlyGuidance === null;
        if (isSent && this.#connection === connection) this.#turn?.fail(failure("AGENT_FAILED", "The connection to Podium was lost."));
      },
    });
    this.#connection = connection;
    if (signal.aborted || this.#closed.signal.aborted) connection.close();
  }

  async prompt(input: TurnInput, output: TurnOutput): Promise<TurnOutcome> {
    const turn = new PodiumTurn(output, this.#lastEnd, (message) => this.#connection?.send(message));
    const signal = AbortSignal.any([turn.cancelled, this.#closed.signal]);
    this.#turn = turn;
    this.#earlyGuidance = [];
    try {
      const message = await this.#prepare(input, output, signal);
      signal.throwIfAborted();
      this.#isStale = true;
      this.#isWorking = true;
      this.#connection?.send(message);
      for (const content of this.#earlyGuidance) this.#connection?.send(steerMessage(content));
    } catch (error) {
      this.#turn = null;
      if (signal.aborted) return { kind: "cancelled" };
      throw error;
    } finally {
      this.#earlyGuidance = null;
    }
    try {
      return await Promise.race([turn.outcome, ignoredStop(turn.cancelled)]);
    } finally {
      this.#lastEnd = turn.endedBy;
      this.#isWorking = turn.endedBy === "";
      const isReceived = await this.#download(turn.cancelled.aborted);
      this.#turn = null;
      // An agent that ignores the end of its turn would continue at the user's expense.
      if (turn.cancelled.aborted && turn.endedBy === "" && isReceived) await this.#discard();
    }
  }

  cancel(): void {
    this.#turn?.cancel();
    this.#connection?.send(cancelMessage());
  }

  steer(content: string): boolean {
    if (this.#turn?.endedBy !== "") return false;
    if (this.#earlyGuidance === null) this.#connection?.send(steerMessage(content));
    else this.#earlyGuidance.push(content);
    return true;
  }

  /** Ends the connection. The instance keeps running, so that the next start finds it. */
  async close(): Promise<void> {
    this.#closed.abort();
    this.#connection?.close();
    this.#resolveExited(null);
  }

  /** Deletes the instance, after its files were received. */
  async kill(): Promise<void> {
    if (this.#isStale) await this.#download(true);
    await this.close();
    await this.#discard();
  }

  /** Closes the connection without ending the turn that waits for the next one. */
  #disconnect(): void {
    this.#connection?.close();
    this.#connection = null;
  }

  /** Deletes the instance. The next turn starts another one. */
  async #discard(): Promise<void> {
    const { podium, context } = this.#options;
    const opened = this.#opened;
    this.#connection?.close();
    this.#opened = null;
    if (opened === null) return;
    await context.memory.write("null");
    await podium.records.release(opened.instanceId);
  }

  /**
   * Brings the instance up to date, and returns the message that starts the turn. A connection from an earlier turn may be lost without
   * notice, so if it fails, a new one is tried: the agent has not received the turn yet.
   */
  async #prepare(input: TurnInput, output: TurnOutput, signal: AbortSignal): Promise<object> {
    const isReused = this.#connection?.isOpen === true;
    try {
      return await this.#prepareOnce(input, output, signal);
    } catch (error) {
      if (!isReused || signal.aborted) throw error;
      this.#disconnect();
      return this.#prepareOnce(input, output, signal);
    }
  }

  async #prepareOnce(input: TurnInput, output: TurnOutput, signal: AbortSignal): Promise<object> {
    const { workspace, conversation, launchSettings } = this.#options.context;
    await this.connect(signal);
    const isReceived = !this.#isStale || (await this.#download(false));
    if (this.#isWorking && isReceived) {
      this.#disconnect();
      await this.#discard();
      await this.connect(signal);
    }
    const [text, ...attachments] = await promptContent(input, {}, workspace, output);
    const paths = attachments.flatMap((block) => (block.type === "resource_link" ? [relative(workspace, fileURLToPath(block.uri))] : []));
    await this.#mirror?.upload(signal);
    const newest = await conversation.newest(LIMITS.retoldBytes);
    await this.#reportContext(output, newest.length);
    // Stored before the turn begins, so that the next process knows of it if this one is killed.
    await this.#remember(true);
    const prompt = [text?.type === "text" ? text.text : "", ...paths.map((path) => `Attached file: ${path}`)].join("\n");
    // Without a connection, the agent would never end the turn.
    if (!this.#connection?.isOpen) throw failure("AGENT_UNAVAILABLE", "The connection to Podium was lost.");
    return processMessage(prompt, earlierMessages(launchSettings.instructions, newest));
  }

  /** Reports once for each instance how it knows the earlier conversation. */
  async #reportContext(output: TurnOutput, messages: number): Promise<void> {
    if (!this.#isContextDue) return;
    this.#isContextDue = false;
    const total = await this.#options.context.conversation.count();
    if (total === 0) {
      const empty = emptyContext(this.#options.context.launchSettings);
      if (empty !== null) output.emit(empty);
      return;
    }
    const type = "context.restored";
    if (this.#opened?.isNew !== true) output.emit({ type, how: "loaded", messages: 0 });
    else output.emit({ type, how: "retold", messages, leftOut: total - messages, reason: "The agent runs in a new instance." });
  }

  /** Receives the files that the agent has changed, and stores which files are equal. Returns false if that fails. */
  async #download(isStopped: boolean): Promise<boolean> {
    const { context } = this.#options;
    if (this.#mirror === null || this.#opened === null) return false;
    const limits = isStopped ? [AbortSignal.timeout(STOPPED_DOWNLOAD_MS)] : [];
    try {
      await this.#mirror.download(AbortSignal.any([this.#closed.signal, ...limits]));
      // An agent that is still working may write more.
      this.#isStale = this.#isWorking;
      await this.#remember(this.#isWorking);
      return true;
    } catch (error) {
      if (!this.#closed.signal.aborted) context.warn("receiving the files of an agent on Podium failed", { reason: String(error) });
      return false;
    }
  }

  /** Stores the instance for the next start. */
  async #remember(isWorking: boolean): Promise<void> {
    if (this.#mirror === null || this.#opened === null) return;
    const { instanceId, fingerprint } = this.#opened;
    const stored: StoredInstance = { instanceId, fingerprint, files: this.#mirror.files, isWorking };
    await this.#options.context.memory.write(JSON.stringify(stored));
  }
}

/** Resolves when an agent has not ended its turn in time after a user has stopped it. */
function ignoredStop(cancelled: AbortSignal): Promise<TurnOutcome> {
  return new Promise((resolve) => {
    const wait = () => setTimeout(resolve, STOP_MS, { kind: "cancelled" }).unref();
    if (cancelled.aborted) wait();
    else cancelled.addEventListener("abort", wait, { once: true });
  });
}
