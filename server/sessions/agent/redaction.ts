import type { AgentContext, AgentEvent, TextDetail } from "../../agents/runtime/agent-runtime.ts";
import type { SecretValues } from "../../core/security/secret-values.ts";
import type { TurnWriter } from "./output/turn-writer.ts";

/** Receives the output of an agent. */
export type OutputWriter = Pick<TurnWriter, "text" | "thought" | "emit" | "finish" | "close">;

/** A text that arrives in pieces. */
interface Stream {
  readonly secrets: ReturnType<SecretValues["stream"]>;
  /** Writes a piece without secrets. */
  write: (piece: string) => void;
}

/** Removes secrets from the output of an agent before it is written. */
export class RedactedWriter implements OutputWriter {
  readonly #writer: OutputWriter;
  readonly #secrets: SecretValues;
  readonly #streams = new Map<string, Stream>();
  /** The stream that was written last. No other one holds text back, so that the order stays the same. */
  #last: Stream | undefined;

  constructor(writer: OutputWriter, secrets: SecretValues) {
    this.#writer = writer;
    this.#secrets = secrets;
  }

  text(text: string, detail: TextDetail = {}): void {
    if (detail.media === undefined) {
      this.#add(`text ${detail.messageId}`, text, (piece) => this.#writer.text(piece, detail));
    } else {
      this.#release();
      this.#writer.text(this.#secrets.remove(text), this.#secrets.removeFrom(detail));
    }
  }

  thought(text: string, messageId?: string): void {
    this.#add(`thought ${messageId}`, text, (piece) => this.#writer.thought(piece, messageId));
  }

  emit(event: AgentEvent): void {
    if (event.type === "terminal.stream") {
      this.#add(`${event.stream} ${event.terminalId}`, event.data, (data) => this.#writer.emit({ ...event, data }));
    } else if (event.type === "subagent.text") {
      this.#add(`subagent ${event.kind} ${event.parentToolCallId}`, event.text, (text) => this.#writer.emit({ ...event, text }));
    } else if (event.type === "tool_call_delta") {
      this.#add(`delta ${event.toolCallId}`, event.delta, (delta) => this.#writer.emit({ ...event, delta }));
    } else {
      this.#release();
      this.#writer.emit(this.#secrets.removeFrom(event));
    }
  }

  finish(): void {
    this.#release();
    this.#writer.finish();
  }

  close(): void {
    this.#release();
    this.#writer.close();
  }

  #add(name: string, piece: string, write: Stream["write"]): void {
    let stream = this.#streams.get(name);
    if (stream === undefined) {
      stream = { secrets: this.#secrets.stream(), write };
      this.#streams.set(name, stream);
    }
    if (stream !== this.#last) this.#release();
    this.#last = stream;
    stream.write = write;
    const clean = stream.secrets.next(piece);
    if (clean !== "") write(clean);
  }

  /** Writes what the last stream holds back. */
  #release(): void {
    const held = this.#last?.secrets.end() ?? "";
    if (held !== "") this.#last?.write(held);
    this.#last = undefined;
  }
}

/** Removes secrets from everything that an agent reports outside of turns, or stores. Secrets that are added later count too. */
export function redactedContext(context: AgentContext, secrets: SecretValues): AgentContext {
  const { memory, transcripts } = context;
  return {
    ...context,
    memory: {
      read: () => memory.read(),
      write: (text) => memory.write(secrets.remove(text)),
      ofOriginal: async () => (await memory.ofOriginal?.()) ?? null,
    },
    transcripts: {
      read: (turnId) => transcripts.read(turnId),
      create: (turnId, text) => transcripts.create(turnId, secrets.remove(text)),
      append: (turnId, text) => transcripts.append(turnId, secrets.remove(text)),
    },
    settingsChanged: (settings) => context.settingsChanged(secrets.removeFrom(settings)),
    commandsChanged: (commands) => context.commandsChanged(secrets.removeFrom(commands)),
    titleChanged: (title) => context.titleChanged?.(secrets.remove(title)),
    starting: (elapsedMs, output) => context.starting(elapsedMs, output === undefined ? undefined : secrets.remove(output)),
    keepFile: (bytes) => context.keepFile(secrets.removeFromFile(bytes)),
    warn: (message, detail, level) => context.warn(secrets.remove(message), secrets.removeFrom(detail), level),
  };
}
