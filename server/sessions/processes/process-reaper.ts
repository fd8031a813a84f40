import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { HostedProcesses } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { AgentHosts } from "../hosting/agent-hosts.ts";

/** Time between two runs, in ms. */
const REAP_MS = 2_000;

export interface ProcessReaperOptions extends Pick<ModuleContext, "logger" | "now"> {
  readonly hosts: Pick<AgentHosts, "processes" | "processesOf" | "endProcesses">;
  /** Whether a connection is attached to a process of the session, or a turn has run since a time. */
  readonly isInUse: (session: HostedProcesses, since: number) => Promise<boolean>;
  /** Whether a user may still use the terminals of a session. */
  readonly isPermitted: (tenantId: string, userId: string, sessionId: string) => Promise<boolean>;
}

/** Ends the terminals that run nothing and that nobody uses, and the processes of users who have lost their access. */
export class ProcessReaper {
  readonly #options: ProcessReaperOptions;
  /** By session, in Unix milliseconds. A restart begins the time again. */
  #usedAt = new Map<string, number>();
  /** Set until the run that it starts has ended. */
  #timer: NodeJS.Timeout | undefined;
  #isActive = false;

  constructor(options: ProcessReaperOptions) {
    this.#options = options;
  }

  start(): void {
    this.#isActive = true;
    this.schedule();
  }

  stop(): void {
    this.#isActive = false;
    clearTimeout(this.#timer);
  }

  /** Plans runs for as long as there are processes. Call it when they have changed. */
  schedule(): void {
    if (!this.#isActive || this.#timer !== undefined) return;
    if (this.#options.hosts.processes.length === 0) {
      this.#usedAt.clear();
      return;
    }
    this.#timer = setTimeout(async () => {
      await this.#run();
      this.#timer = undefined;
      this.schedule();
    }, REAP_MS).unref();
  }

  /** Begins the idle time of a session again, because one of its terminals has printed or exited. */
  touch(sessionId: string): void {
    if (this.#usedAt.has(sessionId)) this.#usedAt.set(sessionId, this.#options.now());
  }

  /** Never rejects. */
  async #run(): Promise<void> {
    const { hosts, now, logger } = this.#options;
    const sessions = hosts.processes;
    this.#usedAt = new Map(sessions.map(({ sessionId }) => [sessionId, this.#usedAt.get(sessionId) ?? now()]));
    const check = (session: HostedProcesses) =>
      this.#check(session).catch((error: unknown) => {
        logger.warn({ sessionId: session.sessionId, error }, "checking the processes of a session failed");
      });
    await Promise.all(sessions.map(check));
  }

  async #check(session: HostedProcesses): Promise<void> {
    const { hosts, isInUse, isPermitted, now } = this.#options;
    const { tenantId, sessionId, items } = session;
    const usedAt = this.#usedAt.get(sessionId) ?? now();
    if (await isInUse(session, usedAt)) this.touch(sessionId);
    else if (this.#isDue(sessionId)) {
      // A host that cannot answer may have a job.
      const asking = hosts.processesOf(sessionId)?.call(sessionId, "hasJob");
      if (await asking?.catch(() => true)) this.touch(sessionId);
      // Somebody may have returned meanwhile.
      if (this.#isDue(sessionId)) return hosts.endProcesses(sessionId);
    }
    for (const { id, createdBy } of items) {
      if (!(await isPermitted(tenantId, createdBy, sessionId))) await hosts.processesOf(sessionId)?.call(sessionId, "remove", id);
    }
  }

  #isDue(sessionId: string): boolean {
    const now = this.#options.now();
    return now - (this.#usedAt.get(sessionId) ?? now) >= LIMITS.processIdle;
  }
}
