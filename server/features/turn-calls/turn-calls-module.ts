import { setMaxListeners } from "node:events";
import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import { OutputChecker } from "../../sessions/structured-output/output-checker.ts";
import { callJob } from "./call-job.ts";
import { TurnsOperations } from "./turns-operations.ts";

interface Needs {
  readonly sessions: Sessions;
  readonly people: People;
}

const SHUTTING_DOWN = "The gateway is shutting down. Repeat the request with the same Idempotency-Key to get the result.";

/** Serves a turn as a function call: one request runs it to its end, and a job does so without the request. */
export function turnCallsModule({ storage, logger, now }: ModuleContext, needs: Needs) {
  const { sessions, turns, directory, broadcaster, owners } = needs.sessions;
  const { members, apiKeys } = needs.people;
  const checker = new OutputChecker();
  const options = { sessions, turns, broadcaster, owners, members, apiKeys, storage, checker, logger, now, starting: new SerialQueue() };
  const shutdown = new AbortController();
  setMaxListeners(0, shutdown.signal);
  return {
    checker,
    operations: { turns: new TurnsOperations({ ...options, directory, shutdown: shutdown.signal }) },
    jobs: [callJob(options)],
    async stop() {
      shutdown.abort(new GatewayError("SHUTTING_DOWN", SHUTTING_DOWN));
      // Lets the waiting requests send their errors.
      await new Promise(setImmediate);
    },
    close: () => checker.close(),
  } satisfies Module & { checker: OutputChecker };
}
