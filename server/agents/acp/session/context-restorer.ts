import { createHash } from "node:crypto";
import type { ContentBlock } from "@agentclientprotocol/sdk";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import type { AgentContext, AgentEvent, MessageHistory } from "../../runtime/agent-runtime.ts";
import { emptyContext } from "../../runtime/agent-runtime.ts";
import type { SessionWriter, StoredSession } from "./agent-memory.ts";
import { formatConversation, INTRODUCTION } from "./conversation-text.ts";
import type { OpenSession } from "./handshake.ts";

/** Maximum number of times the conversation is sent to an agent. Each time, half as much of it is sent. */
const MAX_ATTEMPTS = 5;

type ContextRestored = Extract<AgentEvent, { type: "context.restored" }>;

type RestorerContext = Pick<AgentContext, "launchSettings" | "warn"> & { readonly conversation: MessageHistory };

/** Additions to the first prompt of an agent's process. */
interface Restoration {
  /** Null if there is no earlier conversation. */
  readonly event: ContextRestored | null;
  readonly history: string | null;
}

/** Start of the URIs of the texts that are added to a prompt. */
const ADDED_URI = /\b(?:workspace|instructions|conversation):\/\/\//;
/** Length of the prefix by which instructions are recognized, in UTF-16 units. */
const RECOGNIZED_UNITS = 30;

/** Whether a text repeats something that was added to a prompt. Agents without a title report the start of their prompt as one. Pure. */
export function showsAddition(text: string, instructions: string): boolean {
  const start = instructions.replace(/\s/g, "").slice(0, RECOGNIZED_UNITS);
  return (
    ADDED_URI.test(text) ||
    text.includes(INTRODUCTION.slice(0, RECOGNIZED_UNITS)) ||
    (start !== "" && text.replace(/\s/g, "").includes(start))
  );
}

/**
 * Provides a new agent process with its instructions and with the earlier conversation of its session. The first prompt includes the
 * instructions, unless the agent has reopened a session that contains them, and the conversation if it could not reopen its former
 * session. This is repeated with the next prompt, or for the next process, until the agent responds. From then on, the agent's session
 * contains both.
 */
export class ContextRestorer {
  readonly #context: RestorerContext;
  readonly #session: OpenSession;
  readonly #writer: SessionWriter;
  readonly #usesResources: boolean;
  #attempts: number;
  /** `due` until a prompt was prepared, then `sent` until the agent responds. */
  #phase: "due" | "sent" | "done" = "due";
  /** Hash of the instructions that the agent's session contains. */
  #knownInstructions: string | undefined;
  /** Hash of the instructions that a prompt has included since the agent responded. */
  #sentInstructions: string | undefined;
  /** See `StoredSession.movedTo`. */
  #movedTo: string | undefined;
  /** Whether the agent may discard the additions to the last prompt. */
  #mayDiscard = false;
  #contextTokens = 0;

  /** @param readsResources see `AgentSetup.readsResources` */
  constructor(context: RestorerContext, session: OpenSession, writer: SessionWriter, readsResources = false) {
    this.#usesResources = readsResources && session.promptCapabilities.embeddedContext === true;
    this.#context = context;
    this.#session = session;
    this.#writer = writer;
    this.#attempts = session.attempts;
    this.#knownInstructions = session.stored.instructions;
    this.#movedTo = session.stored.movedTo;
  }

  /**
   * Adds the instructions and the earlier conversation to a prompt if the agent does not know them, and reports how the context was
   * restored.
   *
   * @param emit writes an event of the turn
   * @param mayDiscard whether the agent may respond without reading the additions. The next prompt then includes them again.
   */
  async complete(prompt: ContentBlock[], emit: (event: AgentEvent) => void, mayDiscard = false): Promise<ContentBlock[]> {
    this.#mayDiscard = mayDiscard;
    return this.#withMove(this.#withInstructions(await this.#withConversation(prompt, emit)));
  }

  /** Called when the agent responds to a prompt. */
  taken(): void {
    if (this.#mayDiscard) return;
    if (this.#phase !== "sent" && this.#sentInstructions === undefined && this.#movedTo === undefined) return;
    this.#movedTo = undefined;
    if (this.#phase === "sent") this.#phase = "done";
    this.#knownInstructions = this.#sentInstructions ?? this.#knownInstructions;
    this.#sentInstructions = undefined;
    this.#store();
  }

  /** Receives the tokens in the agent's context. Some agents give no other sign of a summary that they write by themselves. */
  contextUsed(tokens: unknown): void {
    if (typeof tokens !== "number" || tokens <= 0) return;
    if (tokens < this.#contextTokens / 2) this.forgetInstructions();
    this.#contextTokens = tokens;
  }

  /** Sends the instructions again with the next prompt. Call it when the agent summarizes its conversation, which may omit them. */
  forgetInstructions(): void {
    this.#knownInstructions = undefined;
    this.#sentInstructions = undefined;
    if (this.#phase === "done") this.#store();
  }

  /** Reports its workspace to the agent of a fork. It would otherwise change the original's files, by the paths of its earlier tool calls. */
  #withMove(prompt: ContentBlock[]): ContentBlock[] {
    if (this.#movedTo === undefined) return prompt;
    const note = `This conversation was forked or moved. It continues in ${this.#movedTo}, which has copies of the files. The working directory of the earlier messages no longer belongs to this session: do not use its absolute paths.`;
    return this.#with(prompt, "workspace:///fork.txt", note);
  }

  #withInstructions(prompt: ContentBlock[]): ContentBlock[] {
    const { instructions, instructionsCanWait } = this.#context.launchSettings;
    if (instructionsCanWait && prompt.some(({ type }) => type !== "text")) return prompt;
    const hash = createHash("sha256").update(instructions).digest("hex");
    if (instructions === "" || hash === this.#knownInstructions) return prompt;
    this.#sentInstructions = hash;
    return this.#with(prompt, "instructions:///instructions.txt", instructions);
  }

  async #withConversation(prompt: ContentBlock[], emit: (event: AgentEvent) => void): Promise<ContentBlock[]> {
    if (this.#phase === "done") return prompt;
    const { event, history } = await this.#restoration();
    if (event !== null) emit(event);
    if (history === null) {
      this.#phase = "done";
      if (!this.#session.isFormer) this.#store();
      return prompt;
    }
    this.#phase = "sent";
    if (!this.#mayDiscard) this.#attempts++;
    this.#store({ attempts: this.#attempts });
    return this.#with(prompt, "conversation:///history.txt", history);
  }

  async #restoration(): Promise<Restoration> {
    const type = "context.restored";
    const { conversation, warn } = this.#context;
    const { isFormer, reason } = this.#session;
    try {
      const total = await conversation.count();
      if (total === 0) return { event: emptyContext(this.#context.launchSettings), history: null };
      if (isFormer) return { event: { type, how: "loaded", messages: 0 }, history: null };
      if (this.#attempts >= MAX_ATTEMPTS) {
        const failed = "The agent failed each time the conversation was sent to it.";
        return { event: { type, how: "lost", messages: 0, leftOut: total, reason: failed }, history: null };
      }
      const maxBytes = Math.floor(LIMITS.retoldBytes / 2 ** this.#attempts);
      const { text, messages } = formatConversation(await conversation.newest(maxBytes), total, maxBytes);
      return { event: { type, how: "retold", messages, leftOut: total - messages, reason: safeMessage(reason) }, history: text };
    } catch (error) {
      warn("failed to read the conversation for an agent", { reason: String(error) });
      if (isFormer) return { event: { type, how: "loaded", messages: 0 }, history: null };
      return { event: { type, how: "lost", messages: 0, reason: "The session's log could not be read." }, history: null };
    }
  }

  /** Adds a text to a prompt: as a resource if the agent is known to read that, because it is not part of the user's text. */
  #with(prompt: ContentBlock[], uri: string, text: string): ContentBlock[] {
    if (this.#usesResources) {
      return [...prompt, { type: "resource", resource: { uri, mimeType: "text/plain", text } }];
    }
    const addition: ContentBlock = { type: "text", text, annotations: { audience: ["assistant"] } };
    // Agents expect a command at the start of the prompt.
    const isCommand = prompt.some((block) => block.type === "text" && block.annotations === undefined && block.text.startsWith("/"));
    return isCommand ? [...prompt, addition] : [addition, ...prompt];
  }

  #store(state: Pick<StoredSession, "attempts"> = {}): void {
    this.#writer.setContext({ ...state, ...omitUndefined({ instructions: this.#knownInstructions }) });
  }
}
