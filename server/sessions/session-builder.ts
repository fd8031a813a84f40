import type { SessionLog } from "./log/session-log.ts";
import type { SessionRecord } from "./session-record.ts";
import { SessionRuntime, type SessionRuntimeOptions } from "./session-runtime.ts";
import type { SessionServices } from "./session-services.ts";

/** Creates the sessions in memory. */
export class SessionBuilder {
  readonly #services: SessionServices;
  #isDraining = false;

  constructor(services: SessionServices) {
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
