import type { IncomingMessage, ServerResponse } from "node:http";
import type { ConditionWaiter } from "./condition-waiter.ts";
import type { Json } from "./protocol.ts";

const JOURNAL_PATH = "/api/v1/journal";

/** Requests for streams of the journal, which wait until a step answers them. */
export class ScriptedStreams {
  readonly #requests: ScriptedStream[] = [];
  readonly #waiting: ConditionWaiter;

  constructor(waiting: ConditionWaiter) {
    this.#waiting = waiting;
  }

  /** Number of requests that no step has answered. */
  get pending(): number {
    return this.#requests.length;
  }

  /** Takes a request. Returns false if it is not for such a stream. */
  take(request: IncomingMessage, response: ServerResponse): boolean {
    const isStream = request.headers.accept?.includes("text/event-stream") === true;
    if (!isStream || request.url?.split("?")[0] !== JOURNAL_PATH) return false;
    const stream = new ScriptedStream(request, response, this.#waiting);
    this.#requests.push(stream);
    response.on("close", () => {
      const index = this.#requests.indexOf(stream);
      if (index >= 0) this.#requests.splice(index, 1);
    });
    this.#waiting.look();
    return true;
  }

  async next(): Promise<ScriptedStream> {
    const stream = await this.#waiting.until(() => this.#requests.shift() ?? null);
    if (stream === null) throw new Error("timed out waiting for a request for the journal");
    return stream;
  }
}

/** A stream of server-sent events that a scenario controls. */
export class ScriptedStream {
  /** Query parameters, and `lastEventId`. */
  readonly parameters: Json;
  readonly #response: ServerResponse;
  readonly #waiting: ConditionWaiter;
  #isGone = false;

  constructor({ url = "", headers }: IncomingMessage, response: ServerResponse, waiting: ConditionWaiter) {
    const query = Object.fromEntries(new URL(url, "http://gateway").searchParams);
    const lastEventId = headers["last-event-id"];
    this.parameters = { ...query, ...(lastEventId === undefined ? {} : { lastEventId }) };
    this.#response = response;
    this.#waiting = waiting;
    response.on("close", () => {
      this.#isGone = true;
      waiting.look();
    });
  }

  begin(): void {
    this.#response.writeHead(200, { "content-type": "text/event-stream", "cache-control": "no-store" });
    this.#response.flushHeaders();
  }

  reject({ status, ...problem }: { readonly status: number; readonly code: string }): void {
    const body = { type: "about:blank", title: problem.code, detail: problem.code, instance: "request-1", status, ...problem };
    this.#response.writeHead(status, { "content-type": "application/problem+json" }).end(JSON.stringify(body));
  }

  write(text: string): void {
    this.#response.write(text);
  }

  end(): void {
    this.#response.end();
  }

  drop(): void {
    this.#response.destroy();
  }

  /** Waits until the client has closed the stream. */
  async gone(): Promise<void> {
    if ((await this.#waiting.until(() => this.#isGone || null)) === null) throw new Error("the client did not close the stream");
  }
}
