import type { DataSync } from "../../../../packages/event-log/data-sync.ts";
import { Storage } from "../../../core/storage/storage.ts";
import { MIGRATIONS } from "../../../features/migrations.ts";

/* Runs the methods of a `Storage` that the parent process names. */

const [root = "", sync] = process.argv.slice(2);
const { storage } = await Storage.open({
  root,
  migrations: MIGRATIONS,
  sync: sync as DataSync,
  openDatabases: 12,
  onFault({ error }) {
    throw new Error(error.message);
  },
});
process.on("message", async ([method, args]: [string, unknown[]]) => {
  process.send?.([await Reflect.apply(Reflect.get(storage, method), storage, args)]);
});
process.on("disconnect", () => process.exit());
process.send?.([]);
