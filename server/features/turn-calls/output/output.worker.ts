import { runInNewContext } from "node:vm";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { serveCalls } from "../../../core/storage/thread.ts";
import { checkOutput, compileSchema } from "./check-output.ts";
import type { OutputCalls, SchemaFailure } from "./output-checker.ts";

/** Runs a function, and interrupts it after `schemaCheckTime`, also inside of a regular expression. */
function limited<Result>(run: () => Result): Result | SchemaFailure {
  try {
    return runInNewContext("run()", { run }, { timeout: LIMITS.schemaCheckTime }) as Result;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === "ERR_SCRIPT_EXECUTION_TIMEOUT") return { failure: `takes longer than ${LIMITS.schemaCheckTime} ms to check` };
    return { failure: error instanceof RangeError ? "refers to itself without end" : `is invalid: ${message}` };
  }
}

serveCalls<OutputCalls>({
  compile: ({ schema }: OutputCalls["compile"]["request"]) =>
    limited(() => {
      // A first use finds the simplest loops of references.
      compileSchema(schema)({});
      return null;
    }),
  check: ({ schema, message }: OutputCalls["check"]["request"]) => limited(() => checkOutput(schema, message)),
});
