import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { SchemaSteps } from "../../core/storage/database-pool.ts";
import type { SharedStorage } from "../shared-storage.ts";

/**
 * Makes all gateways apply the migrations that their copies lack. Tries them first, because no gateway could get past one that fails
 * in the log of changes.
 *
 * @throws StorageError if one fails; nothing has changed then
 */
export async function migrateCopies({ copies, changes, local }: SharedStorage, steps: SchemaSteps): Promise<void> {
  if (!copies.lacks(steps)) return;
  const failure = await local.write("trySchema", { steps });
  if (failure !== null) throw new StorageError("failed", `This version cannot migrate ${failure}. Keep using the version before.`);
  await changes.append({ kind: "schema", steps });
}
