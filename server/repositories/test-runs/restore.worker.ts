/* Undoes the changes of a test run. Its processes must have ended. The calls are synchronous, because promises take five times as long. */
import * as fs from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { serveTasks } from "../../core/threads/serve-tasks.ts";
import { stampOf } from "../../files/workspace/open-file.ts";

export interface RestoreTasks {
  /** Makes `folder` equal to `saved`. With `isFresh`, it has just been copied from there, and its state is only recorded. */
  restore: { request: { readonly folder: string; readonly saved: string; readonly isFresh: boolean }; result: undefined };
}

async function restore({ folder, saved, isFresh }: RestoreTasks["restore"]["request"]): Promise<undefined> {
  const record = `${saved}.json`;
  const stamps = new Map<string, string>(isFresh ? [] : JSON.parse(fs.readFileSync(record, "utf8")));
  let newest = 0;

  async function visit(path: string): Promise<void> {
    const [source, target] = [saved + path, folder + path];
    let found = fs.lstatSync(target, { throwIfNoEntry: false });
    if (found !== undefined && (isFresh || stampOf(found) === stamps.get(path))) {
      if (found.isDirectory()) for (const name of fs.readdirSync(target)) await visit(`${path}/${name}`);
    } else {
      if (found !== undefined && !stamps.has(path)) return removeTree(target);
      // This throws for a name that is not UTF-8.
      const original = fs.lstatSync(source);
      if (!original.isDirectory() || !found?.isDirectory()) await replace(source, target, original);
      if (original.isDirectory()) {
        for (const name of new Set([...fs.readdirSync(target), ...fs.readdirSync(source)])) await visit(`${path}/${name}`);
        fs.chmodSync(target, original.mode);
      }
      fs.lutimesSync(target, original.atimeMs / 1000, original.mtimeMs / 1000);
      found = undefined;
    }
    // Replacing an entry also changes its folder.
    if (found === undefined || found.isDirectory()) found = fs.lstatSync(target);
    stamps.set(path, stampOf(found));
    newest = Math.max(newest, found.ctimeMs);
  }

  await visit("");
  fs.writeFileSync(record, JSON.stringify([...stamps]));
  // A change within the same tick of the file system's clock would keep its stamp.
  while (fs.statSync(record).ctimeMs <= newest) {
    await delay(2);
    fs.appendFileSync(record, " ");
  }
}

async function replace(source: string, target: string, original: fs.Stats): Promise<void> {
  await removeTree(target);
  if (original.isDirectory()) fs.mkdirSync(target);
  else if (original.isSymbolicLink()) fs.symlinkSync(fs.readlinkSync(source, "buffer"), target);
  else if (original.isFile()) fs.copyFileSync(source, target, fs.constants.COPYFILE_EXCL);
  else throw new Error("A special file cannot be restored.");
}

serveTasks<RestoreTasks>({ restore });
