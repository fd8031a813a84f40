import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import type { Folders } from "../../../core/storage/layout.ts";
import { LazyThread } from "../../../core/storage/lazy-thread.ts";
import { SerialQueue } from "../../../core/util/serial-queue.ts";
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

/** Checks schemas of users, and answers against them, in a thread with limited time and memory. Tenants take turns. */
export class OutputChecker {
  readonly #thread: LazyThread<OutputCalls>;
  readonly #ofTenant = new SerialQueue();
  /** One check at a time, so that a check that exhausts the memory of the thread fails alone. */
  readonly #all = new SerialQueue();

  constructor(root: Folders) {
    this.#thread = new LazyThread(new URL("./output.worker.ts", import.meta.url), root, () => undefined, { heapMib: HEAP_MIB });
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
    return this.#thread.close();
  }

  async #call<Name extends keyof OutputCalls>(
    tenantId: string,
    name: Name,
    request: OutputCalls[Name]["request"],
  ): Promise<OutputCalls[Name]["result"] | SchemaFailure> {
    try {
      return await this.#ofTenant.run(tenantId, () => this.#all.run("", () => this.#thread.call(name, request)));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "ERR_WORKER_OUT_OF_MEMORY") throw error;
      return { failure: `needs more than ${HEAP_MIB} MiB of memory to check` };
    }
  }
}

/** Truncates a text to the length of an error message. */
export function errorMessage(text: string): string {
  return text.length > LIMITS.errorMessageLength ? `${text.slice(0, LIMITS.errorMessageLength - 1).toWellFormed()}…` : text;
}
