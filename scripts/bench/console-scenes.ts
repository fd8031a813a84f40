import { GatewayClient } from "./gateway-client.ts";
import { Program } from "./processes.ts";
import type { WritingOrder } from "./programs/writing-agent.ts";

/** A gateway with sessions to look at in the web console. */
export class ConsoleScenes {
  readonly url: string;
  readonly #gateway: Program;
  readonly #port: number;

  private constructor(port: number, gateway: Program) {
    this.url = `http://127.0.0.1:${port}`;
    this.#gateway = gateway;
    this.#port = port;
  }

  /** Starts the gateway. @param folder empty data folder */
  static async start(folder: string): Promise<ConsoleScenes> {
    const gateway = Program.start("bench-gateway.ts", [folder]);
    const { port } = await gateway.next<{ port: number }>();
    return new ConsoleScenes(port, gateway);
  }

  /** Creates a session. @returns its ID */
  createSession(): Promise<string> {
    return this.#connected((client) => client.createSession("writer"));
  }

  /** Runs a turn to its end. */
  run(sessionId: string, order: WritingOrder): Promise<void> {
    return this.#connected(async (client) => {
      await client.request({ type: "join_session", sessionId });
      await client.runTurn(sessionId, JSON.stringify(order));
    });
  }

  async end(): Promise<void> {
    await this.#gateway.end();
  }

  /** Uses a new connection each time, because the gateway limits the messages of a connection. */
  async #connected<T>(run: (client: GatewayClient) => Promise<T>): Promise<T> {
    const client = await GatewayClient.connect(this.#port);
    try {
      return await run(client);
    } finally {
      client.close();
    }
  }
}
