import { statfsSync } from "node:fs";
import { OpenDatabase, openSnapshot } from "../../../core/storage/sqlite/open-database.ts";
import type { StepRequest, StepResult } from "../index/calls.ts";
import { NO_TENANT, type StepOptions, step } from "../index/index-step.ts";
import { SqliteWriter } from "./document-writer.ts";
import { changeIndex, sqlOf } from "./index-file.ts";
import { dropKeptVectors } from "./kept-vectors.ts";

export interface RunStepOptions extends Pick<StepOptions, "layout" | "onFault" | "durationMs"> {
  /** Free space below which nothing is added, in bytes. */
  readonly reservedBytes?: number;
}

/** Sessions need the last space of the disk more than the index does. */
const RESERVED_BYTES = 128 * 1024 * 1024;

/** Runs a step on the files of a tenant. Does nothing if the tenant was removed. */
export async function runStep(request: StepRequest, options: RunStepOptions): Promise<StepResult> {
  const { layout, reservedBytes = RESERVED_BYTES } = options;
  const snapshot = openSnapshot(layout.registry(request.tenantId));
  if (snapshot === null) return NO_TENANT;
  try {
    const registry = sqlOf(new OpenDatabase(snapshot.name, snapshot));
    const { bavail, bsize } = statfsSync(layout.tenant(request.tenantId));
    const hasRoom = bavail * bsize >= reservedBytes;
    return await changeIndex(layout.searchIndex(request.tenantId), async (index) => {
      const result = await step(request, { ...options, index: sqlOf(index), registry, writer: new SqliteWriter(index), hasRoom });
      if (result.isSettled) dropKeptVectors(index);
      return result;
    });
  } finally {
    snapshot.close();
  }
}
