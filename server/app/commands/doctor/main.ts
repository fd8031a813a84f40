import { styleText } from "node:util";
import { type Config, ConfigError, readConfig } from "../../../core/config/environment.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { recordedSettings } from "../open/local-gateway.ts";
import { checkAgents } from "./check-agents.ts";
import { checkDisk } from "./check-disk.ts";
import { checkGit } from "./check-git.ts";
import { checkRepositoryRoots, checkRooms } from "./check-paths.ts";
import { checkPort } from "./check-port.ts";
import { checkRateLimits } from "./check-rate-limits.ts";
import { checkSandbox } from "./check-sandbox.ts";
import { checkAudience, checkIssuers, checkStore } from "./check-services.ts";
import { checkSizes } from "./check-sizes.ts";
import { checkSubscriptions } from "./check-subscriptions.ts";

const MARKS = { ok: ["green", "✓"], warning: ["yellow", "!"], failed: ["red", "✗"] } as const;

// `diminuendo` sets this variable for the gateway that it has started in a repository.
const { DIMINUENDO_DATA_DIR: ownFolder } = process.env;
const findings = await examine({ ...(ownFolder && (await recordedSettings(ownFolder))), ...process.env });
const isHealthy = findings.every(({ status }) => status !== "failed");
if (process.argv.includes("--json")) process.stdout.write(`${JSON.stringify({ ok: isHealthy, findings }, null, 2)}\n`);
else process.stdout.write(findings.map(lines).join(""));
process.exitCode = isHealthy ? 0 : 1;

/** Checks everything that the gateway needs, with its environment variables. */
async function examine(env: NodeJS.ProcessEnv): Promise<Finding[]> {
  const runtime: Finding = { check: "runtime", status: "ok", message: `Node.js ${process.version} on ${process.platform}.` };
  let config: Config;
  try {
    config = readConfig(env);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    // The other checks need a valid environment.
    return [runtime, ...error.problems.map((message): Finding => ({ check: "environment", status: "failed", message }))];
  }
  const environment: Finding = { check: "environment", status: "ok", message: "The environment variables are valid." };
  const { cluster, bucket } = config;
  const results = await Promise.all([
    checkPort(config, config.publicUrl),
    checkIssuers(config),
    checkAudience(config),
    // A front runs no agents.
    ...(config.role === "front" ? [] : [checkAgents(config, env), checkSubscriptions(config, env), checkSandbox(config), checkGit(env)]),
    checkRateLimits(config),
    checkRooms(config.roomsFile),
    checkRepositoryRoots(config.repositoryRoots),
    // Without CONCORDANCE_URL, a cluster keeps its configuration in its database.
    cluster !== null && config.concordance === null ? [] : checkStore(config),
    checkDisk(config.dataDir),
    bucket === null ? [] : import("./check-bucket.ts").then(({ checkBucket }) => checkBucket(bucket)),
    cluster === null ? [] : import("./check-cluster.ts").then(({ checkCluster }) => checkCluster(cluster, config.builtinIdentity !== null)),
  ]);
  // This blocks the thread, so it follows the checks that have time limits.
  const sizes = config.role === "front" ? [] : await checkSizes(config);
  return [runtime, environment, ...results.flat(), ...sizes];
}

function lines({ status, message, remedy }: Finding): string {
  const [colour, mark] = MARKS[status];
  return `${styleText(colour, mark)} ${message}\n${remedy === undefined ? "" : `  ${remedy}\n`}`;
}
