import { relative } from "node:path";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { ClusterConfig } from "../../core/config/cluster.ts";
import type { Config } from "../../core/config/environment.ts";
import type { EncryptedColumn } from "../../core/modules/module.ts";
import { EncryptionKeys } from "../../core/security/encryption-keys.ts";
import { SealedSecrets } from "../../core/security/sealed-secrets.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import type { SecretOwner } from "../../core/util/sealed-record.ts";
import { ON_DISK } from "../../core/util/small-files.ts";
import { AUTOMATION_SECRETS } from "../../features/automations/automations-module.ts";
import { PERSONAL_SECRETS } from "../../features/credentials/personal-credentials.ts";
import { INTEGRATION_SECRETS } from "../../features/integrations/integrations-module.ts";
import { WEBHOOK_SECRETS } from "../../features/webhooks/webhooks-module.ts";
import { PROVIDER_SECRETS } from "../../identity/people/people-module.ts";
import { MCP_SECRETS } from "../../sessions/mcp/mcp-server-store.ts";
import { KeyRows } from "../bucket/key-files/key-rows.ts";
import { showAllScopes } from "../database/all-scopes.ts";
import type { Database, Query } from "../database/database.ts";

/** Settings that decide which secrets a gateway has to decrypt, and with which keys. */
export type KeySettings = Pick<Config, "encryptionKeys" | "lostEncryptionKeys" | "concordance">;

/** The `encryptedColumns` of all modules, which do not exist yet when a gateway joins. */
const COLUMNS: Readonly<Record<EncryptedColumn["table"], EncryptedColumn>> = {
  automations: AUTOMATION_SECRETS,
  integrations: INTEGRATION_SECRETS,
  mcp_servers: MCP_SECRETS,
  personal_credentials: PERSONAL_SECRETS,
  sign_in_providers: PROVIDER_SECRETS,
  webhooks: WEBHOOK_SECRETS,
};

const IN_COLUMNS = Object.values(COLUMNS).map(
  ({ table, column, path, names }) => `SELECT tenant_id, '${path}/' || ${names}, ${column} FROM registry_${table}`,
);
/** Without `OFFSET 0`, PostgreSQL applies the outer condition before the join, and so parses the values of all namespaces. */
const CREDENTIALS = `(
  SELECT tenant_id, 'credentials/' || key, json_extract(value, '$.sealed')
  FROM registries JOIN config_entries ON namespace = 'tenant:' || tenant_id || '/credentials' OFFSET 0)`;
const KEY_FILES = "SELECT tenant_id, path, content FROM key_files WHERE is_sealed";
/** Number of secrets that are tried for each key, so that a damaged one does not keep gateways from starting. */
const SAMPLES = 5;

/** @throws StorageError if stored secrets are encrypted with a key that the gateway lacks, or has with another value */
export async function checkKeys(database: Database, { filesDir, filesBucket }: ClusterConfig, settings: KeySettings): Promise<void> {
  const rows = new KeyRows(database.query, settings);
  // First, because one of them may hold the key of other secrets.
  if (filesBucket !== null) await checkSources(database, [KEY_FILES], rows.secrets, settings);
  const files = filesBucket === null ? ON_DISK : { ...ON_DISK, read: (path: string) => rows.read(relative(filesDir, path)) };
  const secrets = new SealedSecrets(new EncryptionKeys(settings.encryptionKeys, new Layout(filesDir).encryptionKeys, files));
  await checkSources(database, settings.concordance === null ? [...IN_COLUMNS, CREDENTIALS] : IN_COLUMNS, secrets, settings);
}

async function checkSources(database: Database, sources: readonly string[], secrets: SealedSecrets, settings: KeySettings): Promise<void> {
  const samples = await database.persist(() => database.transaction((query) => readSamples(query, sources)));
  const problems: string[] = [];
  for (const [keyId, ofKey] of Map.groupBy(samples, ({ sealed }) => secrets.keyIdOf(sealed))) {
    if (keyId === null || settings.lostEncryptionKeys.includes(keyId)) continue;
    const results = await Promise.allSettled(ofKey.map((sample) => secrets.open(sample, sample.sealed)));
    if (results.some(({ status }) => status === "fulfilled")) continue;
    const fault = settings.encryptionKeys.some(({ id }) => id === keyId) ? "has another value" : "is missing";
    const owner = ofKey[0]?.tenantId ? `the tenant ${ofKey[0].tenantId}` : "the cluster";
    problems.push(`The key "${keyId}" ${fault}; ${ofKey[0]?.name} of ${owner} needs it.`);
  }
  if (problems.length === 0) return;
  const remedy = "Set ENCRYPTION_KEYS as for the other gateways. If a key is lost, name it in LOST_ENCRYPTION_KEYS.";
  throw new StorageError("failed", `The gateway cannot decrypt the secrets of its cluster. ${problems.join(" ")} ${remedy}`);
}

/** Reads some secrets of each key. Those of one key have the same protected header. */
async function readSamples(query: Query, sources: readonly string[]): Promise<(SecretOwner & { sealed: string })[]> {
  await showAllScopes(query);
  return query(`
    SELECT tenant_id AS "tenantId", name, sealed FROM (
      SELECT *, row_number() OVER (PARTITION BY substring(sealed, '"protected":"([^"]+)"') ORDER BY tenant_id, name) AS position
      FROM (${sources.join(" UNION ALL ")}) AS secrets (tenant_id, name, sealed) WHERE sealed IS NOT NULL
    ) AS numbered WHERE position <= ${SAMPLES}`);
}
