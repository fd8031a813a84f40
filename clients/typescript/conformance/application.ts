import { ConfigClient, DiminuendoClient, RestClient, type StateChange, type TokenSource } from "../src/index.ts";

export interface ApplicationParameters {
  readonly url: string;
  readonly options: {
    readonly requestTimeoutMs: number;
    readonly handshakeTimeoutMs?: number;
    readonly probeAfterMs?: number;
    readonly minDelayMs: number;
    readonly maxDelayMs: number;
  };
  /** Number of calls of the token function that never return. */
  readonly tokenHangs?: number;
  /** Whether the HTTP client returns a response only when it is complete. */
  readonly buffers?: boolean;
}

export interface UseParameters {
  readonly action: string;
  readonly sessionId: string;
  readonly text: string;
  readonly streams?: number;
  readonly abortAfterMs?: number;
}

/** A program that uses the SDK, for the table of transport failures. */
export class Application {
  readonly #rest: RestClient;
  readonly #socket: DiminuendoClient;
  readonly #config: ConfigClient;
  /** Messages of the failed attempts that the SDK has reported. */
  readonly #reported: string[] = [];

  /** @param onStuck called when an attempt has failed, or the token function hangs */
  constructor(
    { url, options: { minDelayMs, maxDelayMs, ...limits }, tokenHangs, buffers }: ApplicationParameters,
    onStuck: (type: "failed" | "hangs") => void,
  ) {
    const shared = { url, ...limits, ...(tokenHangs === undefined ? {} : { token: hangingToken(tokenHangs, () => onStuck("hangs")) }) };
    const delays = { minDelayMs, maxDelayMs };
    const report = ({ error }: Pick<StateChange, "error">) => {
      if (error === null) return;
      this.#reported.push(error.message);
      onStuck("failed");
    };
    this.#rest = new RestClient({ ...shared, retry: delays, onRetry: report, ...(buffers ? { fetch: bufferingFetch } : {}) });
    this.#socket = new DiminuendoClient({ ...shared, reconnect: delays });
    this.#config = new ConfigClient({ ...shared, reconnect: delays });
    this.#socket.on("state", report);
    this.#config.on("state", report);
  }

  async use(parameters: UseParameters): Promise<{ readonly reported: readonly string[] }> {
    await this.#act(parameters);
    return { reported: this.#reported };
  }

  close(): void {
    this.#socket.close();
    this.#config.close();
  }

  async #act({ action, sessionId, text, streams = 1, abortAfterMs }: UseParameters): Promise<unknown> {
    const options = abortAfterMs === undefined ? {} : { signal: AbortSignal.timeout(abortAfterMs) };
    switch (action) {
      case "read":
        return this.#rest.sessions.read({ sessionId }, options);
      case "search":
        return this.#rest.search.find({ q: text }, options);
      case "create":
        return this.#rest.sessions.create({ body: { agentType: "echo", name: text } }, options);
      case "update":
        return this.#rest.sessions.update({ sessionId, body: { name: text } }, options);
      case "create_key":
        return this.#rest.apiKeys.create({ body: { name: text, permissions: ["session:read"] } }, options);
      case "stream":
      case "resume": {
        const loops = Array.from({ length: streams }, () => this.#rest.follow(sessionId, { afterSeq: 0 }, options));
        try {
          await Promise.all(loops.map((loop) => synced(loop, action === "resume" ? 2 : 1)));
          return streams > 1 ? await this.#rest.sessions.read({ sessionId }) : null;
        } finally {
          for (const loop of loops) void loop.return();
        }
      }
      case "connect":
        return this.#socket.connect();
      case "message":
        void this.#socket.connect();
        return this.#socket.createSession({ agentType: "echo", name: text });
      case "config":
        void this.#config.connect().catch(() => undefined);
        return this.#config.set({ scope: "user", key: "text", value: text });
      default:
        throw new TypeError(`There is no action ${action}.`);
    }
  }
}

/** Reads a stream until it was up to date a number of times, and leaves it open. */
async function synced(loop: AsyncIterator<{ readonly type: string }>, times: number): Promise<void> {
  for (let left = times; left > 0;) {
    const { done, value } = await loop.next();
    if (done) throw new Error("The stream has ended.");
    if (value.type === "session_synced") left--;
  }
}

function hangingToken(hangs: number, onHang: () => void): TokenSource {
  let calls = 0;
  return () => (calls++ < hangs ? new Promise(() => onHang()) : "a-token");
}

/** A `fetch` like that of React Native. */
async function bufferingFetch(...parameters: Parameters<typeof fetch>): Promise<Response> {
  const response = await fetch(...parameters);
  return Object.defineProperty(new Response(await response.arrayBuffer(), response), "body", { value: undefined });
}
