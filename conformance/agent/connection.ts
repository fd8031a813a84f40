/** Handlers of requests and notifications, by their method. */
export type Handlers = Readonly<Record<string, (params: never) => unknown>>;

interface Message {
  id?: number | string;
  method?: string;
  params?: unknown;
  result?: unknown;
  error?: { code: number; message: string };
}

const METHOD_NOT_FOUND = -32601;
const INTERNAL_ERROR = -32603;

/**
 * JSON-RPC on standard input and output, one message per line. The suite starts hundreds of agents, and loading the protocol's SDK
 * would take most of their time. It imports nothing of `packages/`, because a sandbox shows a script only its own package.
 */
export class Connection {
  readonly #handlers: Handlers;
  readonly #pending = new Map<Message["id"], PromiseWithResolvers<unknown>>();
  #lastId = 0;

  constructor(handlers: Handlers) {
    this.#handlers = handlers;
    let begun = "";
    process.stdin.setEncoding("utf8").on("data", (text: string) => {
      const lines = text.split("\n");
      lines[0] = begun + lines[0];
      begun = lines.pop() ?? "";
      for (const line of lines) if (line.trim() !== "") void this.#receive(JSON.parse(line) as Message);
    });
  }

  /** Resolves when the notification is written. */
  notify(method: string, params: object): Promise<void> {
    return send({ method, params });
  }

  /** Resolves with the result, or rejects with the client's error. */
  request(method: string, params: object): Promise<unknown> {
    const answer = Promise.withResolvers<unknown>();
    const id = ++this.#lastId;
    this.#pending.set(id, answer);
    void send({ id, method, params });
    return answer.promise;
  }

  async #receive({ id, method, params, result, error }: Message): Promise<void> {
    if (method === undefined) {
      if (error === undefined) this.#pending.get(id)?.resolve(result);
      else this.#pending.get(id)?.reject(error);
      this.#pending.delete(id);
      return;
    }
    const answer = await this.#handle(method, params);
    if (id !== undefined) await send({ id, ...answer });
  }

  async #handle(method: string, params: unknown): Promise<Message> {
    const handler = this.#handlers[method];
    if (handler === undefined) return { error: { code: METHOD_NOT_FOUND, message: "Method not found" } };
    try {
      return { result: await handler(params as never) };
    } catch (error) {
      const { code, message } = error as { code?: unknown; message: string };
      return { error: { code: typeof code === "number" ? code : INTERNAL_ERROR, message } };
    }
  }
}

function send(message: Message): Promise<void> {
  return new Promise((resolve) => process.stdout.write(`${JSON.stringify({ jsonrpc: "2.0", ...message })}\n`, () => resolve()));
}
