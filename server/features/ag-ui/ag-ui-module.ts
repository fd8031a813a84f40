import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { AgUiOperations, type AgUiServices } from "./ag-ui-operations.ts";

interface Needs {
  readonly sessions: AgUiServices;
}

export function agUiModule(_context: ModuleContext, { sessions }: Needs) {
  return { operations: { agUi: new AgUiOperations(sessions) } } satisfies Module;
}
