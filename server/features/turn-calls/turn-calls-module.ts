import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import { OutputChecker } from "./output/output-checker.ts";
import { RunningCalls } from "./running-calls.ts";
import { TurnsOperations } from "./turns-operations.ts";

interface Needs {
  readonly sessions: Sessions;
  readonly people: People;
}

/** Serves a turn as a function call: one request runs it to its end. */
export function turnCallsModule({ storage, now }: ModuleContext, needs: Needs) {
  const { sessions, turns, directory, broadcaster, owners } = needs.sessions;
  const checker = new OutputChecker();
  const calls = new RunningCalls(owners, needs.people.access);
  broadcaster.onRestriction((restriction) => calls.restrict(restriction));
  return {
    checker,
    operations: { turns: new TurnsOperations({ sessions, turns, directory, broadcaster, storage, checker, calls, now }) },
    stopTenant: (tenantId) => calls.stopTenant(tenantId),
    stop: () => calls.stop(),
    close: () => checker.close(),
  } satisfies Module & { checker: OutputChecker };
}
