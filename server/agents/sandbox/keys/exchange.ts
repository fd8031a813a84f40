import { once } from "node:events";
import type { ClientRequest, IncomingHttpHeaders, IncomingMessage, OutgoingHttpHeaders, ServerResponse } from "node:http";
import type { ModelUsage } from "../../../../generated/gateway/types.ts";
import type { SecretValues } from "../../../core/security/secret-values.ts";
import { decoded, MAX_BODY_BYTES } from "./message-body.ts";
import type { ModelApi, PreparedRequest } from "./model-apis.ts";
import { KeyProxyError } from "./proxy-error.ts";
import { ResponseCounter, withoutUsageEvent } from "./response-counter.ts";

/** Time for which a response is still read after its program has disconnected, in ms, because the exact usage comes last. */
const DRAIN_MS = 3_000;
const NEWLINE = 0x0a;
/** Headers of the connection and the encoding, and those that identify the operator's account. */
const DROPPED_HEADERS =
  /^(?:connection|keep-alive|transfer-encoding|trailer|upgrade|content-(?:length|encoding)|proxy-.*|set-cookie|location|alt-svc|.*-(?:organization|project)(?:-id)?)$/;

/** A request that uses tokens. */
export interface CountedRequest extends Pick<PreparedRequest, "expected" | "hidesUsage"> {
  readonly api: ModelApi;
}

/** One request to a provider. Passes the response on line by line, without keys, and counts it. */
export class Exchange {
  readonly #response: ServerResponse;
  readonly #keys: SecretValues;
  readonly #counted: CountedRequest | null;
  readonly #ended = new AbortController();
  #counter: ResponseCounter | null = null;
  /** Whether the provider has the whole request, and has not answered. */
  #isAwaited = false;
  #usage: readonly ModelUsage[] = [];

  /** @param counted null if the request uses no tokens */
  constructor(response: ServerResponse, keys: SecretValues, counted: CountedRequest | null) {
    this.#response = response;
    this.#keys = keys;
    this.#counted = counted;
  }

  /**
   * Sends the request, and writes the response, but does not end it.
   *
   * @param abandoned aborted when the program has disconnected
   * @throws if the provider cannot be reached, or the response is incomplete
   */
  async run(open: (signal: AbortSignal) => Promise<ClientRequest>, body: Buffer, abandoned: AbortSignal): Promise<void> {
    const { signal } = this.#ended;
    abandoned.throwIfAborted();
    signal.throwIfAborted();
    abandoned.addEventListener("abort", () => setTimeout(() => this.end(), DRAIN_MS).unref(), { signal });
    const request = await open(signal);
    request.on("error", () => undefined);
    request.end(body, () => {
      this.#isAwaited = true;
    });
    const [answer] = (await once(request, "response").finally(() => {
      this.#isAwaited = false;
    })) as [IncomingMessage];
    const status = answer.statusCode ?? 0;
    if (status >= 300 && status < 400) throw new KeyProxyError(400, "The provider answered with a redirect. Correct the agent's base URL.");
    if (status < 300 && this.#counted !== null) this.#counter = new ResponseCounter(this.#counted.api, this.#counted.expected);
    this.#response.writeHead(status, this.#headersOf(answer.headers));
    await this.#relay(answer, abandoned);
  }

  /** Ends the request if it is still running. Returns what it has used. */
  end(): readonly ModelUsage[] {
    if (this.#ended.signal.aborted) return this.#usage;
    // The provider charges the input of a request that it has received, also if nobody waits for the response.
    const unanswered = this.#isAwaited && this.#counted !== null ? [{ ...this.#counted.expected, outputTokens: 0 }] : [];
    this.#usage = this.#counter?.end() ?? unanswered;
    this.#ended.abort();
    return this.#usage;
  }

  async #relay(answer: IncomingMessage, abandoned: AbortSignal): Promise<void> {
    let incomplete: Buffer[] = [];
    let size = 0;
    for await (const chunk of decoded(answer) as AsyncIterable<Buffer>) {
      size += chunk.length;
      if (size > MAX_BODY_BYTES) throw new KeyProxyError(400, `The response exceeds the maximum size of ${MAX_BODY_BYTES} bytes.`);
      const end = chunk.lastIndexOf(NEWLINE) + 1;
      if (end > 0) {
        const hasRoom = await this.#pass(Buffer.concat([...incomplete, chunk.subarray(0, end)]));
        incomplete = [];
        const signal = hasRoom ? null : AbortSignal.any([abandoned, this.#ended.signal]);
        if (signal !== null) await once(this.#response, "drain", { signal }).catch(() => undefined);
      }
      incomplete.push(chunk.subarray(end));
    }
    const rest = Buffer.concat(incomplete);
    if (rest.length > 0) await this.#pass(rest);
    await this.#counter?.parseLargeDocument();
  }

  /** Returns whether the program takes more. */
  async #pass(lines: Buffer): Promise<boolean> {
    this.#ended.signal.throwIfAborted();
    const clean = Buffer.from(this.#keys.removeFromFile(lines)).toString();
    const shown = this.#counted?.hidesUsage ? withoutUsageEvent(clean) : clean;
    if (!this.#response.destroyed) this.#response.write(shown);
    await this.#counter?.read(clean);
    return !this.#response.writableNeedDrain;
  }

  #headersOf(headers: IncomingHttpHeaders): OutgoingHttpHeaders {
    const kept = Object.entries(headers).filter(([name]) => !DROPPED_HEADERS.test(name));
    return this.#keys.removeFrom(Object.fromEntries(kept));
  }
}
