import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import { BucketTransfer } from "../../../cluster/move/bucket-transfer.ts";
import { exportFolder } from "../../../cluster/move/export-folder.ts";
import { importFolder } from "../../../cluster/move/import-folder.ts";
import type { MovedCounts } from "../../../cluster/move/move.ts";
import { moveFiles } from "../../../cluster/move/move-files.ts";
import { type ClusterConfig, readClusterOfCommand } from "../../../core/config/cluster.ts";
import { readKeyRing, withoutLineEnds } from "../../../core/config/environment.ts";
import { readObjects } from "../../../core/config/objects.ts";
import { EXIT_CONFIG, EXIT_FAILURE } from "../../bootstrap.ts";
import { counted } from "../backup/reports.ts";
import { confineTemporaryFiles } from "../temporary-files.ts";

// `diminuendo` has checked the arguments, and has set DATA_DIR.
const action = process.argv[2] === "move-files" ? "move" : process.argv[2];
const env = withoutLineEnds(process.env);
const dataDir = env["DATA_DIR"] || "./data";
const report = (line: string) => void process.stderr.write(`${line}\n`);
const problems: string[] = [];
const config = readClusterOfCommand(env, problems);
const bucket = action === "move" ? readObjects(env, []).bucket : config?.filesBucket;
const transfer = bucket ? new BucketTransfer(bucket, readKeyRing(env, problems)) : undefined;
if (action === "move" && !(bucket && config?.filesBucket === null)) problems.push("Set both FILES_DIR and OBJECTS_URL.");
if (config === null || problems.length > 0) {
  report(config === null ? "Set DATABASE_URL, and OBJECTS_URL or FILES_DIR, as for the gateways of the cluster." : problems.join("\n"));
  process.exitCode = EXIT_CONFIG;
} else {
  try {
    if (transfer) confineTemporaryFiles();
    const [moved, done, next] = await run(config);
    const text = `${done} ${counted(moved.sessions, "session")} of ${counted(moved.tenants, "tenant")}. ${next}`;
    process.stdout.write(`${process.argv.includes("--json") ? JSON.stringify(moved) : text}\n`);
  } catch (error) {
    const { message, code } = error as Error & { code?: string };
    report(error instanceof StorageError ? message : `The ${action} failed: ${message.replace(/\.$/, "") || code}.`);
    process.exitCode = EXIT_FAILURE;
  }
}

async function run(cluster: ClusterConfig): Promise<[moved: MovedCounts, done: string, next: string]> {
  if (action === "move" && transfer) {
    return [await moveFiles(cluster, transfer, report), "Moved the files of", "Start the gateways without FILES_DIR."];
  }
  const options = { dataDir, filesDir: transfer ? dataDir : cluster.filesDir, databaseUrl: cluster.databaseUrl, transfer, report };
  if (action === "import") {
    return [await importFolder(options), "Imported", `Start the gateways with DATABASE_URL and ${transfer ? "OBJECTS_URL" : "FILES_DIR"}.`];
  }
  const kept = transfer ? " Keep ENCRYPTION_KEYS and OBJECTS_URL: uploaded files stay in the bucket." : "";
  const acceptsLoss = process.argv.includes("--accept-loss");
  return [
    await exportFolder({ ...options, acceptsLoss }),
    "Exported",
    `Start a gateway with this folder, and without DATABASE_URL.${kept}`,
  ];
}
