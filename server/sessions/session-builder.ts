import type { SessionLog } from "./log/session-log.ts";
import type { DirectoryServices } from "./session-hooks.ts";
import type { SessionRecord } from "./session-record.ts";
import { SessionRuntime, type SessionRuntimeOptions } from "./session-runtime.ts";

/** Creates the sessions in memory. */
export class SessionBuilder {
  readonly #services: DirectoryServices;
  #isDraining = false;

  constructor(services: DirectoryServices) {
    this.#services = services;
  }

  /** Lets no session that is built from now on start a turn. */
  drain(): void {
    this.#isDraining = true;
  }

  /** @param isNew whether its log is empty */
  build(record: SessionRecord, log: SessionLog, openTurns: SessionRuntimeOptions["openTurns"], isNew: boolean): SessionRuntime {
    const runtime = new SessionRuntime({ services: this.#services, record, log, openTurns, isNew });
    if (this.#isDraining) runtime.drain();
    return runtime;
  }
}
