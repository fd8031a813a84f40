import { readdirSync } from "node:fs";
import { join } from "node:path";
import { findFolderRule } from "../data-folder/folder-rules.ts";

/** Whether a rule names a path of a data folder, or a folder that is treated as a whole and contains it. */
export function hasRule(path: string): boolean {
  const names = path.split("/");
  const rules = names.map((_, index) => findFolderRule(names.slice(0, index + 1).join("/")));
  const deciding = rules.findIndex((rule) => rule?.isMixed !== true);
  return deciding === -1 || rules[deciding] !== undefined;
}

/** Returns the entries of a data folder that are in no rule of `folder-rules.ts`. */
export function unruledEntries(dataDir: string, folder = ""): string[] {
  return readdirSync(join(dataDir, folder)).flatMap((name) => {
    const path = join(folder, name);
    const rule = findFolderRule(path);
    if (rule === undefined) return [path];
    return rule.isMixed ? unruledEntries(dataDir, path) : [];
  });
}
