import { serveTasks } from "../../../core/threads/serve-tasks.ts";
import { failedTests } from "./failed-tests.ts";
import { feedbackPrompt } from "./feedback-prompt.ts";
import { missingNames } from "./missing-names.ts";
import { newTestFailure } from "./new-test-failures.ts";
import { removedCases } from "./removed-cases.ts";
import { testChanges } from "./test-changes.ts";
import { hasRunTests, passedTests } from "./test-counts.ts";
import { judgeAddedTest } from "./test-outcome.ts";
import type { VerdictTasks } from "./verdict-tasks.ts";

serveTasks<VerdictTasks>({
  missingNames,
  judgeAddedTest,
  testChanges,
  removedCases,
  newTestFailure,
  hasRunTests,
  passedTests,
  failedNames: (output) => failedTests(output).map(({ name }) => name),
  feedbackPrompt: ({ command, failures }) => feedbackPrompt(command, failures),
});
