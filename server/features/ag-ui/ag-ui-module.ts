import type { Module, ModuleContext } from "../../core/modules/module.ts";
import { AgUiOperations, type AgUiServices } from "./ag-ui-operations.ts";

export function agUiModule(_context: ModuleContext, { sessions }: { sessions: AgUiServices }) {
  return { operations: { agUi: new AgUiOperations(sessions) } } satisfies Module;
}
