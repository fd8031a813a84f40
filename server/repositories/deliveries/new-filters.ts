import type { TreeChange, TreeFile } from "../../sessions/changes/tree-diff.ts";
import type { Git } from "../../sessions/git/git.ts";
import type { Setting } from "../folders/user-git.ts";
import { isRegular } from "./folder-files.ts";
import { filesConflict } from "./staging.ts";

/** Attributes that are commonly set without a value. Any other may be a macro of the user that sets `filter`. */
const FLAG = /^(text|binary|diff|merge|delta|crlf|ident|whitespace|lockable|export-(ignore|subst)|(linguist|gitlab)-[\w-]+)$/;
const PATTERN = /^\s*("(\\.|[^"\\])*"|\S+)/;

/** Returns the commands of the filters among some settings, by the filter's name. Pure. */
export function filterCommands(settings: readonly Setting[]): Map<string, string> {
  const filters = new Map<string, string>();
  for (const { key, value: command } of settings.filter(({ key }) => /^filter\..*\.(clean|smudge|process)$/s.test(key))) {
    const name = key.slice("filter.".length, key.lastIndexOf("."));
    filters.set(name, [filters.get(name), command].join(" "));
  }
  return filters;
}

/**
 * Rejects changes that would make the user's git run one of its filters on files that the session has chosen, or that change a script
 * which a filter names. Turning the filter off for the delivery would not do, because the next `git status` in the folder runs it. LFS
 * only moves content, so the session may select it, but not its server.
 *
 * @param ofFolder see `folderSettings`
 * @throws GatewayError CONFLICT
 */
export async function expectNoNewFilters(bare: Git, ofFolder: readonly Setting[], changes: readonly TreeChange[]): Promise<void> {
  const settings = changes.filter(({ path, after }) => after !== null && /(^|\/)\.gitattributes$|^\.lfsconfig$/i.test(path));
  const filters = filterCommands(ofFolder);
  const hasLfs = filters.delete("lfs");
  const read = async (file: TreeFile | null) => (isRegular(file) ? bare.text(["cat-file", "blob", file.id]) : "");
  const words = [...filters.values()].flatMap((commands) => commands.split(/[\s"'=;|&()<>]+/));
  const found = changes.map(({ path }) => path).filter((path) => words.some((word) => `/${word}`.endsWith(`/${path}`)));
  for (const { path, before, after } of settings) {
    if (/^\.lfsconfig$/i.test(path) ? hasLfs : selectsFilter(await read(before), await read(after), filters)) found.push(path);
  }
  if (found.length === 0) return;
  const advice = "Deliver it as a branch, and merge that yourself after reading these files.";
  throw filesConflict("/commit", found, "The work changes how the filters of your git are used, which run outside of the sandbox", advice);
}

/** Whether a new line of an attributes file may select one of some filters. Pure. */
function selectsFilter(before: string, after: string, filters: ReadonlyMap<string, string>): boolean {
  if (filters.size === 0) return false;
  const known = new Set(before.split("\n"));
  return after.split("\n").some((line) => {
    if (known.has(line) || /^[ \t\r]*#/.test(line)) return false;
    // Git ends a line at NUL, and takes a pattern that is badly quoted as it is.
    const words = line.split(/[\s\0]+/);
    if (words.some((word) => word.startsWith("filter=") && filters.has(word.slice("filter=".length)))) return true;
    const attributes = line.replace(PATTERN, "").split(/[\s\0]+/);
    return attributes.some((word) => /^[^-!=][^=]*$/.test(word) && !FLAG.test(word));
  });
}
