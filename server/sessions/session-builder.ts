import type { BackgroundResult } from "../agents/runtime/agent-runtime.ts";
import type { SessionLog } from "./log/session-log.ts";
import type { SessionRecord } from "./session-record.ts";
import { SessionRuntime, type SessionRuntimeOptions } from "./session-runtime.ts";
import type { SessionServices } from "./session-services.ts";

/** Creates the sessions in memory, and connects them to the hooks of higher layers. */
export class SessionBuilder {
  readonly #services: SessionServices;
  #isDraining = false;
  /** Receives the titles that agents report. */
  onTitle: ((title: string, session: SessionRuntime, tenantId: string) => void) | undefined;
  /** See `RemoteDriverOptions.startInBackground`. */
  onBackgroundCommand: ((session: SessionRuntime, processId: string, command: string) => Promise<BackgroundResult>) | undefined;

  constructor(services: SessionServices) {
    this.#services = services;
  }

  /** Lets no session that is built from now on start a turn. */
  drain(): void {
    this.#isDraining = true;
  }

  /** @param isNew whether its log is empty */
  build(record: SessionRecord, log: SessionLog, openTurns: SessionRuntimeOptions["openTurns"], isNew: boolean): SessionRuntime {
    const runtime: SessionRuntime = new SessionRuntime({
      services: this.#services,
      record,
      log,
      openTurns,
      isNew,
      onTitle: (title) => this.onTitle?.(title, runtime, log.tenantId),
      startInBackground: async (processId, command) => this.onBackgroundCommand?.(runtime, processId, command),
    });
    if (this.#isDraining) runtime.drain();
    return runtime;
  }
}
