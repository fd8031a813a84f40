import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { inject, onTestFinished } from "vitest";
import { queryOnce } from "../../../scripts/cluster/postgres.ts";
import { GatewayProcess, type GatewayProcessOptions } from "../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway, type TestGateway, type TestGatewayOptions } from "../../test/fixtures/test-gateway.ts";
import type { Cluster } from "../cluster.ts";
import { DECLARE_GONE } from "../membership/membership.ts";
import { createDatabase, ownerUrl } from "./create-database.ts";

/** A gateway of a cluster in this process. */
export type ClusterGateway = TestGateway & { cluster: Cluster };

/** A database and a shared folder, which end with the test. */
export interface TestCluster {
  /** Connects as the owner of the database, an ordinary role to which row security applies. */
  databaseUrl: string;
  /** Connects as a superuser. */
  adminUrl: string;
  filesDir: string;
  /** The variables of its gateways. */
  env: Record<string, string>;
  /** Starts a gateway in this process. */
  start(options?: TestGatewayOptions): Promise<ClusterGateway>;
  /** Starts a gateway as a separate process. */
  spawn(env?: Record<string, string>, options?: Partial<GatewayProcessOptions>): Promise<GatewayProcess>;
  /** Returns the ID that a gateway has in the cluster. */
  idOf(gateway: ClusterGateway | GatewayProcess): Promise<string>;
  /** Declares a gateway gone, as others do after `TAKEOVER_TIME`. They notice it with their next heartbeat. */
  declareGone(gateway: ClusterGateway | GatewayProcess): Promise<void>;
  /** Runs a statement in the database as a superuser. Values of the type `bigint` are texts. */
  query<Row>(sql: string, params?: readonly unknown[]): Promise<Row[]>;
}

export interface TestClusterOptions {
  /** Another server than the one that all tests share. */
  serverUrl?: string;
  /** Whether the database is migrated; true by default. */
  hasTables?: boolean;
  /** URL of a bucket that takes the place of the shared folder. See `useBucketClusters`. */
  objectsUrl?: string | undefined;
}

/** Creates a cluster without data or gateways. */
export async function startTestCluster({
  serverUrl = inject("postgresUrl"),
  hasTables = true,
  objectsUrl = process.env["TEST_OBJECTS_URL"],
}: TestClusterOptions = {}): Promise<TestCluster> {
  const name = `test_${randomUUID().replaceAll("-", "")}`;
  await createDatabase(serverUrl, name, hasTables);
  const adminUrl = new URL(name, serverUrl).href;
  const databaseUrl = ownerUrl(serverUrl, name);
  if (serverUrl === inject("postgresUrl")) onTestFinished(async () => void (await queryOnce(serverUrl, `DROP DATABASE ${name} (FORCE)`)));
  const filesDir = await temporaryFolder();
  const files = objectsUrl
    ? { OBJECTS_URL: objectsUrl.replace("?", `/${name}?`), ENCRYPTION_KEYS: `test:${Buffer.alloc(32, 7).toString("base64")}` }
    : { FILES_DIR: filesDir };
  // Long, so that a busy machine causes no takeover.
  const env: Record<string, string> = { DATABASE_URL: databaseUrl, ...files, PEER_KEY: "test-key-".repeat(4), TAKEOVER_TIME: "600000" };
  const query: TestCluster["query"] = (sql, params) => queryOnce(adminUrl, sql, params);
  const idOf: TestCluster["idOf"] = async ({ dataDir }) => (await readFile(join(dataDir, "gateway-id"), "utf8")).trim();
  return {
    databaseUrl,
    adminUrl,
    filesDir,
    env,
    start: async (options = {}) => (await startTestGateway({ ...options, env: { ...env, ...options.env } })) as ClusterGateway,
    spawn: async (more = {}, options = {}) =>
      GatewayProcess.start({ dataDir: await temporaryFolder(), ...options, env: { ...env, ...more } }),
    idOf,
    async declareGone(gateway) {
      const id = await idOf(gateway);
      await query(DECLARE_GONE, [id, null, id]);
    },
    query,
  };
}
