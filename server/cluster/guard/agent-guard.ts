import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { startTimeout } from "../../../packages/async/timeout.ts";
import { certificateVariables } from "../../../packages/network/variables.ts";
import { minimalEnvironment } from "../../agents/process/process-environment.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { SupervisedProcess } from "../../core/util/supervised-process.ts";
import type { WorkGuard } from "../../core/util/work-guard.ts";
import { type Deadline, deadlineAt, type FromGuard, type GuardSettings, hasPassed, PAST, type ToGuard } from "./guard-protocol.ts";
import { GuardedProcesses, MARKER } from "./guarded-processes.ts";

const PROGRAM = fileURLToPath(new URL("./guard-entry.js", import.meta.url));
/** Time in which a new guard process has to respond, in ms. */
const START_MS = 30_000;
const MAX_CHECK_MS = 100;

export interface AgentGuardOptions {
  /** ID of the gateway, or of the agent host. It marks the processes. */
  readonly id: string;
  /** Time after a confirmed heartbeat before which no other gateway takes over, in ms. */
  readonly takeoverMs: number;
  /** Time after which held processes are killed, in ms. A hundred times `takeoverMs` by default. */
  readonly killAfterMs?: number;
  readonly logger: Pick<Logger, "info" | "warn" | "error">;
}

/**
 * Lets the work for sessions run only while no other gateway can have taken them over. Code in this process waits for `isHeld`. Other
 * processes are stopped by the guard process, which starts with the first of them.
 */
export class AgentGuard implements WorkGuard {
  readonly environment: Readonly<Record<string, string>>;
  readonly #logger: AgentGuardOptions["logger"];
  readonly #takeoverMs: number;
  readonly #settings: GuardSettings;
  readonly #processes: GuardedProcesses;
  #until = PAST;
  #changed = Promise.withResolvers<void>();
  #kept: SupervisedProcess | null = null;
  /** Whether the current guard process has answered. */
  #isGuarded = false;
  #isEnded = false;
  /** Cancels the timeout for the response of the guard process; null if no response is due. */
  #stopWaiting: (() => void) | null = null;

  constructor({ id: marker, takeoverMs, killAfterMs = 100 * takeoverMs, logger }: AgentGuardOptions) {
    this.environment = { [MARKER]: marker };
    this.#logger = logger;
    this.#takeoverMs = takeoverMs;
    this.#settings = { marker, killAfterMs, checkMs: Math.min(MAX_CHECK_MS, takeoverMs / 20) };
    this.#processes = new GuardedProcesses(marker);
  }

  get isHeld(): boolean {
    return this.#isEnded || hasPassed(this.#until) || (this.#kept !== null && !this.#isGuarded);
  }

  /** ID of the guard process; undefined while there is none. */
  get pid(): number | undefined {
    return this.#kept?.child?.pid;
  }

  changed(): Promise<void> {
    return this.#changed.promise;
  }

  /** Lets work run until a time of `performance.now()`. Call it after each confirmed heartbeat. */
  permit(until: number): void {
    this.permitUntil(deadlineAt(until));
  }

  /** Like `permit`, for a time that another process has determined. */
  permitUntil(until: Deadline): void {
    this.#until = until;
    const child = this.#kept?.child ?? null;
    if (child !== null) this.#sendPermit(child);
    this.#wake();
  }

  expectProcesses(): void {
    if (this.#isEnded) return;
    this.#kept ??= new SupervisedProcess({ start: () => this.#start(), onExit: (how) => this.#lost(how) });
  }

  watch(group: number): () => void {
    const change = (type: "add" | "remove") => send(this.#kept?.child ?? null, { type, group });
    this.#processes.groups.add(group);
    change("add");
    return () => {
      this.#processes.groups.delete(group);
      change("remove");
    };
  }

  /** Kills all processes before it returns, and holds all other work permanently. Resolves when the guard process has exited. */
  async end(): Promise<void> {
    this.#isEnded = true;
    this.#answered();
    if (this.#kept === null) return;
    this.#processes.kill();
    const closed = this.#kept.close();
    this.#kept.child?.kill("SIGKILL");
    await closed;
  }

  #start(): ChildProcess {
    // Detached, so that a signal to the gateway's process group does not stop or kill it.
    const child = spawn(process.execPath, [PROGRAM, JSON.stringify(this.#settings)], {
      env: { ...minimalEnvironment(process.env, ["NODE_COMPILE_CACHE"]), ...certificateVariables(process.env) },
      stdio: ["pipe", "pipe", "ignore"],
      detached: true,
    });
    // Without a process there are no pipes. `SupervisedProcess` reports the reason.
    if (child.pid === undefined) return child;
    // Writing fails when the guard has exited, which `SupervisedProcess` reports.
    child.stdin.on("error", () => undefined);
    createInterface({ input: child.stdout }).on("line", (line) => this.#receive(line as FromGuard));
    for (const group of this.#processes.groups) send(child, { type: "add", group });
    this.#sendPermit(child);
    return child;
  }

  /** Sends the deadline. Kills a guard process that does not respond, so that it is replaced. */
  #sendPermit(child: ChildProcess): void {
    if (this.#isEnded) return;
    send(child, { type: "permit", until: this.#until });
    this.#stopWaiting ??= startTimeout(this.#isGuarded ? this.#takeoverMs / 2 : START_MS, () => child.kill("SIGKILL"));
  }

  #receive(message: FromGuard): void {
    if (message === "held") this.#logger.warn("agents are held, because the database has not confirmed a heartbeat in time");
    else if (message === "resumed") this.#logger.info("held agents continue");
    else if (message === "killed") this.#logger.error({ heldMs: this.#settings.killAfterMs }, "held agents were killed");
    else {
      this.#answered();
      this.#isGuarded = true;
      this.#wake();
    }
  }

  /** Holds the processes until the next guard process has taken them over. */
  #lost(how: number | string): void {
    this.#answered();
    this.#isGuarded = false;
    this.#processes.hold();
    this.#logger.error({ how }, "the guard process has exited, agents are held until it is back");
  }

  #answered(): void {
    this.#stopWaiting?.();
    this.#stopWaiting = null;
  }

  #wake(): void {
    this.#changed.resolve();
    this.#changed = Promise.withResolvers();
  }
}

function send(child: ChildProcess | null, message: ToGuard): void {
  child?.stdin?.write(`${JSON.stringify(message)}\n`);
}
