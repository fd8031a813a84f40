import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import type { repositoriesModule } from "../repositories-module.ts";
import type { TestRunner } from "./test-runner.ts";

interface Needs {
  readonly sessions: Sessions;
  readonly repositories: ReturnType<typeof repositoriesModule>;
}

export interface TestRuns {
  /** Loads the runner at its first use. */
  readonly runner: () => Promise<TestRunner>;
}

/** Runs the test command of a repository on checkpoints, for other modules. */
export function testRunsModule(context: ModuleContext, { sessions, repositories }: Needs) {
  let loaded: Promise<TestRunner> | undefined;
  const runner = () => {
    loaded ??= import("./test-runner.ts").then(({ TestRunner }) => new TestRunner(context, sessions, repositories));
    return loaded;
  };
  return { runner, stop: async () => (await loaded)?.close() } satisfies Module & TestRuns;
}
