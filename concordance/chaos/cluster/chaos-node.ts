import { execFileSync } from "node:child_process";
import { dirname } from "node:path";
import type { ClusterStatus } from "../../../generated/concordance/types.ts";
import { statusOf } from "../../testing/cluster.ts";
import { NodeProcess } from "../../testing/node-process.ts";
import { SettableClock } from "../../testing/settable-clock.ts";
import { delayCommits, SLOWABLE_DISK } from "../../testing/slow-disk.ts";
import type { Links } from "./links.ts";
import { PeerProxy } from "./peer-proxy.ts";

/** A node may be suspended while it is asked. */
const STATUS_TIMEOUT_MS = 1_000;

export interface ChaosNodeOptions {
  readonly name: string;
  readonly dataDir: string;
  readonly port: number;
  readonly links: Links;
  readonly args: readonly string[];
}

/** A node process and the proxy through which other nodes reach it. */
export class ChaosNode {
  readonly name: string;
  readonly proxy: PeerProxy;
  readonly #process: NodeProcess;
  readonly #port: number;
  readonly #clock: SettableClock;
  /** Whether it should be running. If it is not, it has failed. */
  #isExpected = false;
  #isStopped = false;

  private constructor({ name, dataDir, port, args }: ChaosNodeOptions, proxy: PeerProxy) {
    this.name = name;
    this.proxy = proxy;
    this.#port = port;
    this.#clock = new SettableClock(dirname(dataDir), name);
    this.#process = new NodeProcess({
      dataDir,
      env: { ...SLOWABLE_DISK, ...this.#clock.env, NODE_OPTIONS: `${SLOWABLE_DISK.NODE_OPTIONS} ${this.#clock.env["NODE_OPTIONS"]}` },
      // Sets a fixed port. If a flag is repeated, the last value counts.
      args: ["--listen", this.address, "--node-id", name, "--log-level", "info", ...args],
    });
    proxy.target = port;
  }

  static async create(options: ChaosNodeOptions): Promise<ChaosNode> {
    return new ChaosNode(options, await PeerProxy.open(options.name, options.links));
  }

  /** Address for clients, which do not use the proxy. */
  get address(): string {
    return `127.0.0.1:${this.#port}`;
  }

  get dataDir(): string {
    return this.#process.dataDir;
  }

  /** Content of its log. */
  get log(): string {
    return this.#process.errors;
  }

  get isUp(): boolean {
    return this.#process.isUp;
  }

  /** True if the process runs and is not suspended. */
  get isRunning(): boolean {
    return this.isUp && !this.#isStopped;
  }

  /** True if the process exited unexpectedly. */
  get hasFailed(): boolean {
    return this.#isExpected && !this.isUp;
  }

  /** @throws Error with its output if it exits instead of serving */
  async start(...args: readonly string[]): Promise<void> {
    await this.#process.start("--advertise", this.proxy.address, ...args);
    this.#isExpected = true;
    this.#isStopped = false;
  }

  /** @returns the exit code, or the signal that ended the process */
  async end(signal: "SIGTERM" | "SIGKILL"): Promise<number | string> {
    this.#isExpected = false;
    return await this.#process.end(signal);
  }

  suspend(): void {
    this.#isStopped = true;
    this.#process.signal("SIGSTOP");
  }

  resume(): void {
    this.#isStopped = false;
    this.#process.signal("SIGCONT");
  }

  /** Limits the size of the files that the process writes, which looks like a full disk to it. Linux only. */
  limitFiles(bytes: number): void {
    execFileSync("prlimit", ["--pid", String(this.#process.pid), `--fsize=${bytes}:`]);
  }

  /** Sets the clock of the process to the real time plus an offset. */
  setClock(offsetMs: number): void {
    this.#clock.set(offsetMs, this.#process);
  }

  /** Delays each write to its disk. 0 ends the delay. */
  delayCommits(ms: number): void {
    delayCommits(this.#process.pid, ms);
  }

  /** Returns the status reported by the node, or null if it does not respond. */
  async status(): Promise<ClusterStatus | null> {
    return this.isRunning ? await statusOf(this.#process, AbortSignal.timeout(STATUS_TIMEOUT_MS)) : null;
  }
}
