import { type ChildProcess, execFile, spawn } from "node:child_process";
import { get } from "node:http";
import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import { parsedRecord } from "../../../core/util/json.ts";
import { SupervisedProcess } from "../../../core/util/supervised-process.ts";
import type { OwnKeys } from "./own-keys.ts";

export interface OwnConcordanceOptions extends Pick<ModuleContext, "logger"> {
  /** Data folder. */
  readonly folder: string;
  readonly keys: OwnKeys;
}

/** The program, flag and variables that `concordance/main.ts` starts; run directly, it spares every gateway a second start. */
const PROGRAM = ["--max-semi-space-size=2", fileURLToPath(new URL("../../../../concordance/serve.js", import.meta.url))];
/** The program that runs the commands of Concordance. */
export const COMMANDS = fileURLToPath(new URL("../../../../concordance/main.ts", import.meta.url));
export const NODE_ID = "gateway";
const ALLOCATOR = { MALLOC_ARENA_MAX: "2", MALLOC_MMAP_THRESHOLD_: "131072", MALLOC_TRIM_THRESHOLD_: "131072" };
const LISTENS = / listens on http:\/\/(\S+)/;
/** Initial listening address: any free port on loopback. */
const ANYWHERE = "127.0.0.1:0";
/** Interval of readiness checks, in ms. */
const READY_PAUSE_MS = 50;
const LEVELS = ["warn", "error", "fatal"] as const;

/**
 * Embedded Concordance: a single node in a child process on a loopback port. It is restarted if it exits. It shuts down with the
 * gateway, even if that is killed, because its standard input closes.
 */
export class OwnConcordance {
  readonly #options: OwnConcordanceOptions;
  readonly #listening = Promise.withResolvers<string>();
  #process: SupervisedProcess;
  #isClosed = false;
  /** Reused by restarts, so that clients can reconnect. */
  #address = ANYWHERE;

  /** Starts the process. */
  constructor(options: OwnConcordanceOptions) {
    this.#options = options;
    this.#listening.promise.catch(() => undefined);
    this.#process = this.#keep();
  }

  /** Resolves with `host:port` once the node is ready. Rejects if it is closed first. */
  get address(): Promise<string> {
    return this.#listening.promise;
  }

  /** Whether the process has ever crashed. */
  get hasFailed(): boolean {
    return this.#process.hasFailed;
  }

  /** API key for its clients. */
  get apiKey(): string {
    return this.#options.keys.apiKey;
  }

  /** Shuts the process down, or kills it after a time limit. Resolves when it has exited. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#listening.reject(new Error("The embedded Concordance was closed."));
    await this.#process.close();
  }

  /** Removes a namespace with its history from the node's files. Stops the node, and resolves when it is ready again. Calls must not overlap. */
  async erase(namespace: string): Promise<void> {
    await this.#process.close();
    try {
      const { PATH, HOME, TMPDIR, NODE_COMPILE_CACHE } = process.env;
      const args = [COMMANDS, "erase", "--data-dir", this.#options.folder, namespace];
      await promisify(execFile)(process.execPath, args, { env: { PATH, HOME, TMPDIR, NODE_COMPILE_CACHE } });
    } finally {
      if (!this.#isClosed) this.#process = this.#keep();
    }
    await this.#resolveWhenReady(this.#address);
  }

  #keep(): SupervisedProcess {
    return new SupervisedProcess({
      start: () => this.#start(),
      onExit: (how) => this.#options.logger.warn({ how }, "embedded Concordance exited, restarting it"),
    });
  }

  /** Waits until the node has a leader: a node that only listens would delay calls. */
  async #resolveWhenReady(address: string): Promise<void> {
    const signal = this.#process.closing;
    // `fetch` would stay in memory. The global agent may use a proxy.
    const isReady = () =>
      new Promise<boolean>((resolve) => {
        const request = get(`http://${address}/api/v1/ready`, { signal, agent: false });
        request.on("response", (response) => resolve(response.resume().statusCode === 200)).on("error", () => resolve(false));
      });
    while (!signal.aborted && !(await isReady())) await delay(READY_PAUSE_MS, undefined, { ref: false });
    this.#listening.resolve(address);
  }

  #start(): ChildProcess {
    const { folder, keys, logger } = this.#options;
    const args = ["--node-id", NODE_ID, "--bootstrap", "--listen", this.#address, "--data-dir", folder];
    const { PATH, HOME, TMPDIR, NODE_COMPILE_CACHE } = process.env;
    const child = spawn(process.execPath, [...PROGRAM, ...args, "--log-level", "warn", "--until-stdin-ends"], {
      // Drop variables that are meant for other Concordance nodes. Pass the keys by the environment, as arguments are public.
      env: {
        ...{ PATH, HOME, TMPDIR, NODE_COMPILE_CACHE, ...ALLOCATOR },
        CONCORDANCE_API_KEY: keys.apiKey,
        CONCORDANCE_AGENT_API_KEY: keys.agentKey,
        CONCORDANCE_PEER_KEY: keys.peerKey,
      },
      stdio: ["pipe", "pipe", "pipe"],
      // Its own process group: Ctrl-C in a terminal must only reach the gateway, which then shuts this process down.
      detached: true,
    });
    // The process may exit before it reads the end of its input.
    child.stdin.on("error", () => undefined);
    createInterface({ input: child.stdout }).on("line", (line) => {
      const address = LISTENS.exec(line)?.[1];
      if (address === undefined) return;
      this.#address = address;
      void this.#resolveWhenReady(address);
    });
    createInterface({ input: child.stderr }).on("line", (line) => logChildLine(logger, line));
    return child;
  }
}

/** Forwards a log line of the embedded Concordance to the gateway's log. */
function logChildLine(logger: Logger, line: string): void {
  const entry = parsedRecord(line);
  if (entry === null) {
    // A line that is not JSON explains why the process could not start.
    logger.warn({ concordance: line }, "embedded Concordance log output");
    return;
  }
  const { level, time: _time, msg, ...facts } = entry;
  const known = LEVELS.find((name) => name === level);
  if (known !== undefined) logger[known]({ concordance: facts }, String(msg));
}
