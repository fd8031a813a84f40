import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { unescape as percentDecoded } from "node:querystring";
import { ERROR_CODES } from "../../../generated/gateway/error-codes.ts";
import { isSameSecret, newToken } from "../../core/security/tokens.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import type { LoopbackService } from "../process/no-sandbox.ts";
import type { Command } from "../process/process-group.ts";
import type { ConfigResponse, ReadConfig } from "../runtime/agent-runtime.ts";
import { OpenConnections } from "./network/connections.ts";
import type { OpenSandbox, SandboxPart } from "./sandbox-part.ts";

/** Maximum number of requests that wait for the store, or whose response the program has not taken. */
const MAX_REQUESTS = 64;
const UNAVAILABLE: ConfigResponse = { code: "CONFIG_UNAVAILABLE", message: "The configuration is unavailable. Try again later." };

/** Serves the configuration of a session to its programs, on their loopback. The path is secret, because others may share that. */
export class ConfigEndpoint implements SandboxPart, LoopbackService {
  readonly #read: ReadConfig;
  readonly #secret = newToken();
  readonly #server = createServer((request, response) => void this.#serve(request, response));
  readonly #connections = new OpenConnections();
  /** One read at a time, because all tenants share the connection to the store. */
  readonly #reads = new SerialQueue();
  #port = 0;
  #requests = 0;

  constructor(read: ReadConfig) {
    this.#read = read;
  }

  async open(sandbox: Pick<OpenSandbox, "listen">): Promise<void> {
    this.#port = await sandbox.listen(0, (connection) => this.#server.emit("connection", this.#connections.add(connection)));
  }

  adapt(command: Command): Command {
    return { ...command, env: { ...command.env, DIMINUENDO_CONFIG_URL: `http://127.0.0.1:${this.#port}/${this.#secret}` } };
  }

  async close(): Promise<void> {
    this.#connections.close();
  }

  async #serve({ method, url = "", socket }: IncomingMessage, response: ServerResponse): Promise<void> {
    const [, secret = "", ...path] = url.split("/");
    if (!isSameSecret(secret, this.#secret)) return void response.writeHead(404).end();
    if (method !== "GET") return void response.writeHead(405, { allow: "GET" }).end();
    if (this.#requests >= MAX_REQUESTS) return void response.writeHead(429).end();
    this.#requests++;
    const closed = new Promise((resolve) => response.once("close", resolve));
    const key = percentDecoded(path.join("/")) || null;
    const answer = await this.#reads.run("", async () => (socket.destroyed ? UNAVAILABLE : this.#read(key))).catch(() => UNAVAILABLE);
    response.writeHead("json" in answer ? 200 : ERROR_CODES[answer.code].status, { "content-type": "application/json" });
    response.end("json" in answer ? answer.json : JSON.stringify(answer));
    await closed;
    this.#requests--;
  }
}
