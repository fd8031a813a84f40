import { constants, existsSync, statSync } from "node:fs";
import { copyFile, mkdir, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { lockFolder } from "../../core/storage/data-folder/folder-lock.ts";
import type { Migrations } from "../../core/storage/schema/schema.ts";
import { findDamage, openForWriting } from "../../core/storage/sqlite/database-files.ts";
import { namesIn, syncUpTo } from "../../core/util/files.ts";
import { MIGRATIONS } from "../../features/migrations.ts";
import { writeTrial } from "./trial-state.ts";

const COPY = "before-upgrade";
const PLATFORM = "platform.db";

/**
 * Copies the data that a start changes, and migrates the platform and all registries. A registry is otherwise migrated on first use, when
 * it is too late to fall back.
 */
export function beginTrial(dataDir: string, root: string, migrations: Migrations = MIGRATIONS): Promise<void> {
  return whileLocked(dataDir, async () => {
    await removeCopy(dataDir);
    await mkdir(join(dataDir, COPY), { mode: 0o700 });
    await copyData(dataDir, join(dataDir, COPY)).catch(async (error: unknown) => {
      await removeCopy(dataDir);
      throw error;
    });
    await writeTrial(dataDir, root, "trying");
    await migrateFolder(dataDir, migrations);
  });
}

/** Migrates the platform and all registries of a locked folder. Returns those that are damaged. */
export async function migrateFolder(dataDir: string, migrations: Migrations = MIGRATIONS): Promise<string[]> {
  const damaged: string[] = [];
  for (const database of await databasesIn(dataDir)) {
    const path = join(dataDir, database);
    const kind = database === PLATFORM ? "platform" : "registry";
    try {
      openForWriting(path, kind, migrations[kind]).close();
    } catch (error) {
      // A damaged database fails in every version, and the other tenants work without it.
      if (statSync(path).size > 0 && findDamage(path) === null) throw error;
      damaged.push(database);
    }
  }
  return damaged;
}

/** Puts the copy back. Can be repeated after an interruption. */
export function undoTrial(dataDir: string, root: string): Promise<void> {
  return whileLocked(dataDir, async () => {
    const copy = join(dataDir, COPY);
    if (!existsSync(copy)) throw new Error(`The folder ${COPY} of an unfinished upgrade is missing. Restore a backup.`);
    for (const file of await filesIn(dataDir)) if (!existsSync(join(copy, file))) await rm(join(dataDir, file));
    await copyData(copy, dataDir);
    await writeTrial(dataDir, root, "failed");
    await removeCopy(dataDir);
  });
}

export function removeCopy(dataDir: string): Promise<void> {
  return rm(join(dataDir, COPY), { recursive: true, force: true });
}

async function whileLocked(dataDir: string, work: () => Promise<void>): Promise<void> {
  const unlock = lockFolder(dataDir);
  await work().finally(unlock);
}

async function databasesIn(folder: string): Promise<string[]> {
  const registries = (await namesIn(join(folder, "tenants"))).map((tenant) => `tenants/${tenant}/registry.db`);
  return [PLATFORM, ...registries].filter((path) => existsSync(join(folder, path)));
}

/** Includes the journal, which a start applies to the registries and then removes. */
async function filesIn(folder: string): Promise<string[]> {
  const journal = (await namesIn(join(folder, "journal"))).filter((name) => name.endsWith(".journal")).map((name) => `journal/${name}`);
  const databases = (await databasesIn(folder)).flatMap((path) => [`${path}-wal`, path]);
  return [...journal, ...databases].filter((path) => existsSync(join(folder, path)));
}

async function copyData(from: string, to: string): Promise<void> {
  for (const file of await filesIn(from)) {
    await mkdir(dirname(join(to, file)), { recursive: true, mode: 0o700 });
    await copyFile(join(from, file), join(to, file), constants.COPYFILE_FICLONE);
    await syncUpTo(join(to, file), to);
  }
}
