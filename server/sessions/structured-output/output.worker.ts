import { serveTasks } from "../../core/threads/serve-tasks.ts";
import { ignoredKeywordProblem } from "../../core/util/ignored-keywords.ts";
import { checkOutput, compileSchema } from "./check-output.ts";
import { parseSchema } from "./dialects.ts";
import type { OutputCalls, SchemaFailure } from "./output-checker.ts";

function orFailure<Result>(run: () => Result): Result | SchemaFailure {
  try {
    return run();
  } catch (error) {
    return { failure: error instanceof RangeError ? "refers to itself without end" : `is invalid: ${(error as Error).message}` };
  }
}

serveTasks<OutputCalls>({
  compile: ({ schema }) =>
    orFailure(() => {
      const failure = ignoredKeywordProblem(parseSchema(schema));
      if (failure !== null) return { failure };
      // A first use finds the simplest loops of references.
      compileSchema(schema)({});
      return null;
    }),
  check: ({ schema, message }) => orFailure(() => checkOutput(schema, message)),
});
