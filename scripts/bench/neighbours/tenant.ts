import { GatewayClient } from "../gateway-client.ts";

/** A tenant that sends expensive input. */
export class Tenant {
  readonly #port: number;
  readonly #token: string;

  constructor(port: number, token: string) {
    this.#port = port;
    this.#token = token;
  }

  /**
   * Sends a request to a path that is relative to `/api/v1/`, by `POST` if it has a body, and returns the response's body.
   *
   * @throws Error for another status, so that an input that is rejected by mistake does not count as cheap
   */
  async request(status: number, path: string, body?: string | FormData | object): Promise<string> {
    const isForm = body instanceof FormData;
    const response = await fetch(new URL(path, `http://127.0.0.1:${this.#port}/api/v1/`), {
      headers: { authorization: `Bearer ${this.#token}`, ...(!isForm && { "content-type": "application/json" }) },
      ...(body !== undefined && { method: "POST", body: isForm || typeof body === "string" ? body : JSON.stringify(body) }),
    });
    const text = await response.text();
    if (response.status !== status) throw new Error(`${path} answers with ${response.status}: ${text.slice(0, 300)}`);
    return text;
  }

  /** Runs a turn and returns the ID of its session. @param fields further fields of `run_turn`; without `sessionId`, the session is new */
  async turn(agentType: "echo" | "expensive", text: string, fields: { sessionId?: string; [name: string]: unknown } = {}): Promise<string> {
    const client = await GatewayClient.connect(this.#port, this.#token);
    try {
      const sessionId = fields.sessionId ?? (await client.createSession(agentType));
      await client.request({ type: "join_session", sessionId });
      await Promise.all([client.event("turn_complete"), client.request({ type: "run_turn", sessionId, text, ...fields })]);
      return sessionId;
    } finally {
      client.close();
    }
  }
}
