import { LIMITS } from "../../../generated/gateway/limits.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { truncate } from "../../core/security/error-message.ts";
import { TaskPool } from "../../core/threads/task-pool.ts";
import { TaskLimitError } from "../../core/threads/task-protocol.ts";
import type { OutputCheck } from "./check-output.ts";

/** Reason why a schema cannot be used. It continues the words "The schema". */
export interface SchemaFailure {
  readonly failure: string;
}

/** The functions of `output.worker.ts`. Schemas are JSON. */
export interface OutputCalls {
  compile: { request: { schema: string }; result: SchemaFailure | null };
  check: { request: { schema: string; message: string }; result: SchemaFailure | OutputCheck };
}

/** Maximum size of the thread's heap, in MiB. */
const HEAP_MIB = 128;
/** Maximum number of unfinished checks of a tenant. It is high because rejecting an answer wastes its turn. */
const MAX_WAITING = 4096;

/** Checks schemas of users, and answers against them, in a thread with limited time and memory. Tenants take turns. */
export class OutputChecker {
  readonly #pool: TaskPool<OutputCalls>;

  constructor(timeMs: number = LIMITS.schemaCheckTime) {
    this.#pool = new TaskPool(new URL("./output.worker.ts", import.meta.url), { timeMs, heapMib: HEAP_MIB, tasksPerTenant: MAX_WAITING });
  }

  /** @throws GatewayError INVALID_MESSAGE if the schema cannot be used */
  async checkSchema(tenantId: string, schema: string): Promise<void> {
    const result = await this.#call(tenantId, "compile", { schema });
    if (result !== null) throw invalidField("/outputSchema", result.failure, errorMessage(`The output schema ${result.failure}.`));
  }

  /** @throws GatewayError OUTPUT_INVALID if the check exceeds a limit */
  async check(tenantId: string, schema: string, message: string): Promise<OutputCheck> {
    const result = await this.#call(tenantId, "check", { schema, message });
    if (!("failure" in result)) return result;
    throw new GatewayError("OUTPUT_INVALID", errorMessage(`The answer cannot be checked: the output schema ${result.failure}.`));
  }

  close(): Promise<void> {
    return this.#pool.close();
  }

  async #call<Name extends keyof OutputCalls>(
    tenantId: string,
    name: Name,
    request: OutputCalls[Name]["request"],
  ): Promise<OutputCalls[Name]["result"] | SchemaFailure> {
    try {
      return await this.#pool.run(tenantId, name, request);
    } catch (error) {
      if (!(error instanceof TaskLimitError)) throw error;
      return { failure: `${error.message} to check` };
    }
  }
}

/** Truncates a text to the length of an error message. */
export function errorMessage(text: string): string {
  return truncate(text, LIMITS.errorMessageLength);
}
