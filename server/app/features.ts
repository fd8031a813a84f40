/*
 * Modules on which no other module depends. Each is called with its context and `{ ...services, parts, repositories, credential }` of `modules.ts`.
 * The exported name is the module's name in the log, and hooks run in alphabetical order.
 */

export { agUiModule as agUi } from "../features/ag-ui/ag-ui-module.ts";
export { githubResultsModule as githubResults } from "../features/automations/github/github-results-module.ts";
export { comparisonsModule as comparisons } from "../features/comparisons/comparisons-module.ts";
export { searchModule as search } from "../features/search/search-module.ts";
export { setupModule as setup } from "../features/setup/setup-module.ts";
export { turnCallsModule as turnCalls } from "../features/turn-calls/turn-calls-module.ts";
export { webhooksModule as webhooks } from "../features/webhooks/webhooks-module.ts";
export { leaversModule as leavers } from "../sessions/leavers/leavers-module.ts";
export { processesModule as processes } from "../sessions/processes/processes-module.ts";
