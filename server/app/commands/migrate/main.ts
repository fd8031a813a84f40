import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { makePrivateFolder } from "../../../../packages/event-log/folder-access.ts";
import { type Config, readConfig } from "../../../core/config/environment.ts";
import { createLogger } from "../../../core/observability/logger.ts";
import { lockFolder } from "../../../core/storage/data-folder/folder-lock.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { EXIT_FAILURE, orExit } from "../../bootstrap.ts";
import { migrateFolder } from "../../versions/trial-data.ts";
import { CommandFailure, expectSingleGateway, expectWritable } from "../command-failure.ts";

try {
  process.stdout.write(`${await migrate(await orExit(async () => readConfig(process.env)))}\n`);
} catch (error) {
  process.stderr.write(`The migration failed. ${(error as Error).message}\n`);
  process.exitCode = EXIT_FAILURE;
}

async function migrate(config: Config): Promise<string> {
  const { cluster, dataDir, builtinIdentity, logLevel } = config;
  expectWritable(dataDir, { creates: cluster !== null });
  const layout = new Layout(resolve(dataDir));
  if (existsSync(layout.unfinishedRestore)) throw new CommandFailure("A restore is not complete. Run `diminuendo restore` again.");
  if (cluster === null) expectSingleGateway(dataDir);
  // The first start of an init container has to succeed too.
  if (cluster === null && !existsSync(layout.platform)) return `${layout.root} has no data, so there is nothing to migrate.`;
  makePrivateFolder(dataDir);
  // The lock ends with the process.
  lockFolder(dataDir);
  if (cluster !== null) {
    const { migrateCluster } = await import("../../../cluster/open-cluster.ts");
    await migrateCluster({ config: cluster, keys: config, hasAccounts: builtinIdentity !== null, dataDir, logger: createLogger(logLevel) });
    return "The cluster's database is ready for this version.";
  }
  const damaged = await migrateFolder(dataDir);
  if (damaged.length > 0) throw new CommandFailure(`These databases are damaged: ${damaged.join(", ")}. The others are migrated.`);
  return `${layout.root} is ready for this version.`;
}
