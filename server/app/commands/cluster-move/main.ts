import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import { exportFolder } from "../../../cluster/move/export-folder.ts";
import { importFolder } from "../../../cluster/move/import-folder.ts";
import { readClusterOfCommand } from "../../../core/config/cluster.ts";
import { withoutLineEnds } from "../../../core/config/environment.ts";
import { EXIT_CONFIG, EXIT_FAILURE } from "../../bootstrap.ts";

// `diminuendo` has checked the arguments, and has set DATA_DIR.
const isImport = process.argv[2] === "import";
const env = withoutLineEnds(process.env);
const dataDir = env["DATA_DIR"] || "./data";
const report = (line: string) => void process.stderr.write(`${line}\n`);
const problems: string[] = [];
const config = readClusterOfCommand(env, problems);
if (config === null || problems.length > 0) {
  report(config === null ? "Set DATABASE_URL and FILES_DIR as for the gateways of the cluster." : problems.join("\n"));
  process.exitCode = EXIT_CONFIG;
} else {
  try {
    const moved = await (isImport ? importFolder : exportFolder)({
      dataDir,
      filesDir: config.filesDir,
      databaseUrl: config.databaseUrl,
      report,
    });
    const next = isImport
      ? "Start the gateways with DATABASE_URL and FILES_DIR."
      : "Start a gateway with this folder, and without DATABASE_URL.";
    const text = `${isImport ? "Imported" : "Exported"} ${counted(moved.sessions, "session")} of ${counted(moved.tenants, "tenant")}. ${next}`;
    process.stdout.write(`${process.argv.includes("--json") ? JSON.stringify(moved) : text}\n`);
  } catch (error) {
    const { message, code } = error as Error & { code?: string };
    report(error instanceof StorageError ? message : `The ${isImport ? "import" : "export"} failed: ${message || code}.`);
    process.exitCode = EXIT_FAILURE;
  }
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}
