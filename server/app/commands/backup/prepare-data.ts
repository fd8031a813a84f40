import { randomUUID } from "node:crypto";
import { cpSync, existsSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { ACCOUNT_SECRETS, CONFIGURATION_FILE, lossWithout } from "../../../core/storage/data-folder/folder-rules.ts";
import { identityFolder, Layout } from "../../../core/storage/data-folder/layout.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { namesIn } from "../../../core/util/files.ts";
import { OWN_FOLDER } from "../../../features/settings/config-store.ts";
import { readSecrets } from "../../../identity/provider/secrets.ts";
import { DATABASE_FILE } from "../../../identity/provider/store/sqlite-accounts.ts";
import { holdRestored, OPEN_LANDINGS, type OpenLanding } from "../../../repositories/landings/restored-landings.ts";
import { setEpochs } from "../../../sessions/session-store.ts";
import { restoreConfiguration } from "./configuration.ts";
import { withDatabase } from "./database-copies.ts";
import { fingerprintOf } from "./live-copy.ts";
import type { Manifest } from "./manifest.ts";

/** A key that the archive does not have, and what has taken its place. */
export interface OmittedKey {
  readonly path: string;
  /** `kept`: the data folder has it. `differs`: it has another one. */
  readonly state: "kept" | "differs" | "missing";
}

/** Tables of accounts by which somebody gets in without signing in: login sessions, signing keys of tokens, links and device codes. */
const LOGIN_TABLES = ["session", "jwks", "verification", "deviceCode"];

/**
 * Turns an unpacked backup into a data folder.
 *
 * @param keyFolders data folders in which to look for the keys that the archive lacks
 */
export async function prepareData(
  folder: string,
  manifest: Manifest,
  keyFolders: readonly string[],
  signal: AbortSignal,
): Promise<OmittedKey[]> {
  const layout = new Layout(folder);
  const configuration = join(folder, CONFIGURATION_FILE);
  if (existsSync(configuration)) {
    await restoreConfiguration(configuration, join(folder, OWN_FOLDER), signal);
    for (const suffix of ["", "-wal", "-shm"]) rmSync(configuration + suffix, { force: true });
  }
  const isUsable = (path: string) => existsSync(join(folder, path)) && !manifest.problems.some((problem) => problem.includes(`"${path}"`));
  // A session without a database takes its epoch from the registry. The others get one when their files are opened.
  const renewal = setEpochs(randomUUID());
  for (const tenantId of await namesIn(layout.tenants)) {
    if (isUsable(`tenants/${tenantId}/registry.db`)) prepareRegistry(layout.registry(tenantId), renewal);
  }
  const keys = Object.entries(manifest.omittedKeys)
    .filter(([path]) => lossWithout(path) !== null && existsSync(dirname(join(folder, path))))
    .map(([path, fingerprint]) => keepKey(folder, path, fingerprint, keyFolders));
  if (isUsable(`identity/${DATABASE_FILE}`)) {
    endLogins(join(identityFolder(folder), DATABASE_FILE));
    // The accounts do not start without a secret.
    readSecrets(join(folder, ACCOUNT_SECRETS), true);
  }
  return keys;
}

function prepareRegistry(file: string, renewal: Statement): void {
  withDatabase(file, (registry) => {
    // The backup may be older than landings.
    const hasLandings = (registry.pragma("table_list(landings)") as unknown[]).length > 0;
    const open = hasLandings ? registry.prepare<[], OpenLanding>(OPEN_LANDINGS).all() : [];
    registry.transaction(() => {
      for (const { sql, params } of [renewal, ...holdRestored(open, Date.now())]) registry.prepare(sql).run(params);
    })();
  });
}

function keepKey(folder: string, path: string, fingerprint: string | null, keyFolders: readonly string[]): OmittedKey {
  const found = keyFolders.map((each) => join(each, path)).filter(existsSync);
  const same = found.find((file) => fingerprint === null || fingerprintOf(file) === fingerprint);
  const source = same ?? found[0];
  if (source === undefined) return { path, state: "missing" };
  cpSync(source, join(folder, path), { recursive: true, dereference: true });
  return { path, state: same === undefined ? "differs" : "kept" };
}

/** The backup has login sessions that have ended since, and does not know those that have begun. So tokens get a new signing key. */
function endLogins(file: string): void {
  withDatabase(file, (accounts) => {
    accounts.pragma("foreign_keys = ON");
    const tables = (accounts.pragma("table_list") as { name: string }[]).map(({ name }) => name);
    for (const table of LOGIN_TABLES) if (tables.includes(table)) accounts.exec(`DELETE FROM "${table}"`);
  });
}
