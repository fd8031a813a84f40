import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { StreamingFetch } from "../../../packages/network/fetch.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";

const [LF, CR, QUOTE, COMMA, OPEN_ARRAY, BACKSLASH, OPEN_OBJECT] = [0x0a, 0x0d, 0x22, 0x2c, 0x5b, 0x5c, 0x7b];
/** Number of consecutive line ends that end a message, by the format of a stream. */
const LINE_ENDS = { lines: 1, events: 2, document: Number.POSITIVE_INFINITY };

/** A message of an MCP server exceeds a limit. */
class MessageLimitError extends Error {
  override readonly name = "MessageLimitError";

  constructor(maximum: string) {
    super(`The server sent a message that exceeds the maximum of ${maximum}.`);
  }
}

/** Measures the messages of a stream before the MCP client gets them, because it parses each in one step. */
export class MessageLimit {
  readonly #separator: number;
  #values = 0;
  #bytes = 0;
  #lineEnds = 0;
  #previous = 0;
  #place: "outside" | "string" | "escape" = "outside";

  constructor(format: keyof typeof LINE_ENDS) {
    this.#separator = LINE_ENDS[format];
  }

  /** @throws MessageLimitError */
  check(chunk: Uint8Array): void {
    for (const byte of chunk) {
      if (++this.#bytes > LIMITS.frameBytes) throw new MessageLimitError(`${LIMITS.frameBytes} bytes`);
      if (byte === LF || (byte === CR && this.#separator === LINE_ENDS.events)) this.#endLine(byte);
      else this.#read(byte);
    }
  }

  #endLine(byte: number): void {
    const isCounted = byte === LF && this.#lineEnds > 0 && this.#previous === CR;
    this.#previous = byte;
    this.#place = "outside";
    if (!isCounted && ++this.#lineEnds >= this.#separator) this.#values = this.#bytes = 0;
  }

  #read(byte: number): void {
    this.#lineEnds = 0;
    if (this.#place === "escape") this.#place = "string";
    else if (byte === QUOTE) this.#place = this.#place === "string" ? "outside" : "string";
    else if (this.#place === "string") {
      if (byte === BACKSLASH) this.#place = "escape";
    } else if ((byte === COMMA || byte === OPEN_ARRAY || byte === OPEN_OBJECT) && ++this.#values > LIMITS.jsonValues) {
      throw new MessageLimitError(`${LIMITS.jsonValues} values`);
    }
  }
}

/** Returns a `fetch` whose responses fail at a message that exceeds a limit. */
export function withMessageLimit(fetch: StreamingFetch, onExceeded: (error: unknown) => void): StreamingFetch {
  return async (url, init) => {
    const response = await fetch(url, init);
    if (response.body === null) return response;
    const limit = new MessageLimit(/^text\/event-stream/i.test(response.headers.get("content-type") ?? "") ? "events" : "document");
    const checked = new TransformStream<Uint8Array, Uint8Array>({
      async transform(chunk, controller) {
        await yieldIfBusy();
        try {
          limit.check(chunk);
        } catch (error) {
          onExceeded(error);
          throw error;
        }
        controller.enqueue(chunk);
      },
    });
    return new Response(response.body.pipeThrough(checked), response);
  };
}
