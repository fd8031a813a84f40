import type { ModelUsage } from "../../../../generated/gateway/types.ts";
import type { TokenCounts } from "../../runtime/token-counts.ts";
import { MAX_BODY_BYTES } from "../../sandbox/keys/message-body.ts";
import { modelApiAt } from "../../sandbox/keys/model-apis.ts";
import { ResponseCounter } from "../../sandbox/keys/response-counter.ts";

/** Counts the tokens of a model agent's request in the responses of all its attempts, by the rules of the key proxy. */
export class RequestCounter {
  readonly #expected: ModelUsage;
  readonly #cancelled: AbortSignal;
  readonly #counters: ResponseCounter[] = [];
  #isAwaited = false;

  constructor(expected: ModelUsage, cancelled: AbortSignal) {
    this.#expected = expected;
    this.#cancelled = cancelled;
  }

  /** Returns a function like `fetch` whose responses are counted while they are read. */
  watch(send: typeof fetch): typeof fetch {
    return async (input, init) => {
      const api = modelApiAt(new URL(input instanceof Request ? input.url : input).pathname);
      if (api === undefined) return send(input, init);
      this.#isAwaited = !this.#cancelled.aborted;
      const response = await send(input, init).finally(() => {
        this.#isAwaited &&= this.#cancelled.aborted;
      });
      if (!response.ok || response.body === null) return response;
      const counter = new ResponseCounter(api, this.#expected);
      this.#counters.push(counter);
      this.#isAwaited = false;
      return new Response(response.body.pipeThrough(countedBy(counter)), response);
    };
  }

  /** Returns the tokens of each billed step. Call it once. */
  end(): TokenCounts[] {
    // The provider charges the input of a request that it has received, also if nobody waits for the answer.
    const unanswered = this.#isAwaited ? [{ ...this.#expected, outputTokens: 0 }] : [];
    return [...this.#counters.flatMap((counter) => counter.end()), ...unanswered].map(({ model: _model, ...tokens }) => tokens);
  }
}

/** Passes a body on after the counter has read its whole lines, because a client stops reading at an error. */
function countedBy(counter: ResponseCounter): TransformStream<Uint8Array, Uint8Array> {
  const decoder = new TextDecoder();
  let incomplete = "";
  let size = 0;
  return new TransformStream({
    async transform(chunk, controller) {
      size += chunk.length;
      // The counter keeps text that it cannot parse.
      const text = size > MAX_BODY_BYTES ? "" : decoder.decode(chunk, { stream: true });
      const end = text.lastIndexOf("\n") + 1;
      if (end > 0) await counter.read(incomplete + text.slice(0, end));
      incomplete = (end > 0 ? "" : incomplete) + text.slice(end);
      controller.enqueue(chunk);
    },
    flush: () => counter.read(incomplete),
  });
}
