import { type ChildProcess, spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, onTestFinished } from "vitest";

const ENTRY = fileURLToPath(new URL("../../server/test/fixtures/serve-with-parent.js", import.meta.url));

/** Hides the keys of whoever runs the tests, which would add an agent. */
const NO_MODELS = {
  ANTHROPIC_API_KEY: "",
  OPENAI_API_KEY: "",
  OLLAMA_HOST: "",
  ASSISTANT_PROVIDER: "",
  ASSISTANT_MODEL: "",
};

/** A gateway in its own process, with its own data. */
export class GatewayProcess {
  readonly dataDir = join(tmpdir(), `diminuendo-gateway-${randomUUID()}`);
  readonly #env: Readonly<Record<string, string>>;
  #child: ChildProcess | null = null;
  #port = 0;

  /** @param env additional environment variables */
  constructor(env: Readonly<Record<string, string>> = {}) {
    this.#env = env;
  }

  /** Starts a gateway on a free port with an empty data folder. It ends with the test. @param env additional environment variables */
  static async start(env: Readonly<Record<string, string>> = {}): Promise<GatewayProcess> {
    const gateway = new GatewayProcess(env);
    onTestFinished(() => gateway.remove());
    await gateway.restart();
    return gateway;
  }

  get url(): string {
    return `http://127.0.0.1:${this.#port}`;
  }

  /** Shuts the process down gracefully. */
  async stop(): Promise<void> {
    await this.#end("SIGTERM");
  }

  /** Kills the process. */
  async kill(): Promise<void> {
    await this.#end("SIGKILL");
  }

  /** Restarts the process on the same port and with the same data. */
  async restart(): Promise<void> {
    await this.kill();
    const env = { ...process.env, LOG_LEVEL: "error", ...NO_MODELS, ...this.#env, PORT: String(this.#port), DATA_DIR: this.dataDir };
    const child = spawn(process.execPath, [ENTRY], { env, stdio: ["pipe", "pipe", "pipe"] });
    this.#child = child;
    this.#port = await portOf(child);
  }

  /** Kills the process and deletes its data. */
  async remove(): Promise<void> {
    await this.kill();
    await rm(this.dataDir, { recursive: true, force: true, maxRetries: 5 });
  }

  async #end(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child;
    if (child === null || child.exitCode !== null || child.signalCode !== null) return;
    const ended = once(child, "exit");
    child.kill(signal);
    await ended;
  }
}

/**
 * Returns a function that resolves with the one gateway of a test file. It starts on the first call and ends after the last test.
 * Tests may kill and restart it, but see what earlier tests have left in it.
 */
export function shareGateway(env: Readonly<Record<string, string>> = {}): () => Promise<GatewayProcess> {
  const gateway = new GatewayProcess(env);
  let started: Promise<void> | undefined;
  afterAll(() => gateway.remove());
  return async () => {
    started ??= gateway.restart();
    await started;
    return gateway;
  };
}

/** Waits until a gateway reports its port. */
function portOf(child: ChildProcess): Promise<number> {
  return new Promise((resolve, reject) => {
    let output = "";
    const read = (chunk: Buffer) => {
      output += chunk;
      const port = /listens on http:\/\/[^\s]*:(\d+)/.exec(output)?.[1];
      if (port !== undefined) resolve(Number(port));
    };
    child.stdout?.on("data", read);
    child.stderr?.on("data", read);
    child.once("error", reject);
    child.once("exit", (code, signal) => reject(new Error(`The gateway ended (${code ?? signal}) before it listened:\n${output}`)));
  });
}
