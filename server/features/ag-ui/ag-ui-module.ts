import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import { AgUiOperations } from "./ag-ui-operations.ts";
import { ThreadsOperations } from "./threads-operations.ts";

interface Needs {
  readonly sessions: Sessions;
}

export function agUiModule({ storage }: ModuleContext, { sessions }: Needs) {
  const runs = new AgUiOperations({ ...sessions, storage });
  return { operations: { agUi: runs, agUiThreads: new ThreadsOperations({ ...sessions, storage, runs }) } } satisfies Module;
}
