import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { hasBigInt } from "../../../../packages/json/exact-json.ts";
import { countValues } from "../../../../packages/rooms/src/count-values.ts";
import { TaskPool } from "../../../core/threads/task-pool.ts";
import { TaskLimitError } from "../../../core/threads/task-protocol.ts";
import { inTenantSlice } from "../../../core/threads/tenant-slice.ts";
import { pause, pauseIfBusy } from "../../../core/util/time-slice.ts";
import type { Issues } from "./compiled-schemas.ts";
import { uncheckable } from "./uncheckable.ts";

/** The functions of `schemas.worker.ts`. Schemas and data are JSON. */
export interface SchemaTasks {
  compile: { request: string; result: string | null };
  check: { request: { schema: string; data: string }; result: Issues };
}

/** Limits of the work on the main thread: the size of a schema, and the product of its number of values with that of the data. */
const SMALL = { values: 100, length: 4096, cost: 50_000 };

/** A room checks one event at a time, so the queue has a place for each room. */
const pool = new TaskPool<SchemaTasks>(new URL("./schemas.worker.ts", import.meta.url), {
  timeMs: LIMITS.schemaCheckTime,
  heapMib: 256,
  tasksPerTenant: LIMITS.rooms,
});

type Compiler = typeof import("./compiled-schemas.ts");
let compiler: Compiler | undefined;

/** Loads Ajv and compiles its meta-schema, each in a separate step. */
async function loadCompiler(): Promise<Compiler> {
  await pause();
  const loaded = await import("./compiled-schemas.ts");
  await pause();
  loaded.schemaProblem("{}");
  await pause();
  compiler = loaded;
  return loaded;
}

/** A tenant's schema of an event. Small checks take less time than a message to a thread; all others run in one. */
export class EventSchema {
  readonly #tenantId: string;
  readonly #json: string;
  readonly #values: number;
  readonly #isSmall: boolean;

  constructor(tenantId: string, schema: object) {
    this.#tenantId = tenantId;
    this.#json = JSON.stringify(schema);
    this.#values = countValues(schema);
    this.#isSmall = this.#values <= SMALL.values && this.#json.length <= SMALL.length;
  }

  /** Returns why it cannot be used, to follow the words "The schema"; null if it can. */
  async problem(): Promise<string | null> {
    if (this.#isSmall) {
      const { schemaProblem } = compiler ?? (await loadCompiler());
      await pauseIfBusy();
      return inTenantSlice(this.#tenantId, () => schemaProblem(this.#json));
    }
    return pool.run(this.#tenantId, "compile", this.#json).catch(exceededLimit);
  }

  check(data: unknown): Issues | Promise<Issues> {
    return inTenantSlice(this.#tenantId, () => {
      if (this.#isSmall && this.#values * countValues(data) <= SMALL.cost) {
        if (compiler === undefined) return loadCompiler().then(() => this.check(data));
        // Ajv compares only numbers.
        return compiler.dataIssues(this.#json, hasBigInt(data) ? JSON.parse(JSON.stringify(data)) : data);
      }
      const request = { schema: this.#json, data: JSON.stringify(data) };
      return pool.run(this.#tenantId, "check", request).catch((error: unknown) => uncheckable(exceededLimit(error)));
    });
  }
}

function exceededLimit(error: unknown): string {
  if (error instanceof TaskLimitError) return error.message;
  throw error;
}
