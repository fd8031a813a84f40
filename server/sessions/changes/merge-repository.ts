import { randomUUID } from "node:crypto";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join, posix } from "node:path";
import { locate } from "../../core/util/byte-path.ts";
import { namesIn } from "../../core/util/files.ts";
import { EMPTY_TREE } from "../git/checkpoint.ts";
import type { CheckpointStore } from "../git/checkpoint-store.ts";
import { configVariables, type Git, splitRecords } from "../git/git.ts";
import { objectOutput } from "../git/git-cache.ts";
import type { MergeDriver, MergeRules } from "../git/merge-rules.ts";
import { readObjects } from "../git/read-objects.ts";

/* Git reads attributes from working files, which a store lacks. Merges therefore run in a temporary repository that has only these. */

/** A bare repository that only the gateway writes, and the rules for merges in it. */
export type MergePlace = Pick<CheckpointStore, "git" | "path" | "mergeRules">;

export const ATTRIBUTE_FILES = ":(glob)**/.gitattributes";
/** Git ignores a symlink, and checks out no path with these parts. */
const ATTRIBUTES_ENTRY = /:0+ 100\d+ 0+ (\w+) A\0(?!(?:[^\0]*\/)?(?:\.|\.\.|\.git|)\/)([^\0]+)\0/gi;
const [FILES, WORDS] = [[..."OAB"], [..."LPSXY"]];

/**
 * Stands in for a driver, because git runs outside of the sandbox. It records its input in a folder of `calls`, and fails unless
 * `answerCalls` has left the result there.
 */
const STAND_IN = [
  `call="$GIT_DIR/calls/$({ git hash-object --no-filters %O %A %B; printf '%%s\\0' "$driver" %L %P; } | git hash-object --stdin)"`,
  `if test -f "$call/result"; then cat "$call/result" > %A && test -f "$call/clean"; exit; fi`,
  `mkdir -p "$call"`,
  ...FILES.map((letter) => `cp %${letter} "$call/${letter}"`),
  `printf '%%s\\0' "$driver" %${WORDS.join(" %")} > "$call/words"`,
  "exit 1",
].join("; ");

/**
 * Runs a command of git as if a tree were checked out, with the settings, attributes and merge drivers of the user. New objects stay.
 *
 * @param command is called again whenever drivers have merged files for it
 */
export async function withCheckedOut<Result>(
  place: MergePlace,
  tree: string,
  command: (git: Git, rules: MergeRules) => Promise<Result>,
): Promise<Result> {
  const [rules, own] = await Promise.all([place.mergeRules(), attributeFiles(place.git, tree)]);
  const { global, local } = rules.attributes;
  const outer = Object.entries({ "git/attributes": Buffer.from(global), "git/info/attributes": Buffer.from(local) });
  const files = [...outer, ...own].map(([path, content]) => [path, withFilterRules(content.toString("latin1"), rules)] as const);
  const { drivers, settings } = driversFor(rules, Buffer.from(files.map(([, text]) => text).join("\n"), "latin1").toString());
  const root = join(place.path, `merge-${randomUUID()}`);
  try {
    await mkdir(root);
    for (const folder of ["git/refs", "files"]) await mkdir(join(root, folder), { recursive: true });
    for (const [path, text] of [["git/HEAD", "ref: refs/heads/none\n"], ...files] as const) {
      await mkdir(locate(root, dirname(path)), { recursive: true });
      await writeFile(locate(root, path), text, "latin1");
    }
    const git = place.git.in(join(root, "files")).with({
      GIT_DIR: join(root, "git"),
      GIT_WORK_TREE: join(root, "files"),
      GIT_OBJECT_DIRECTORY: join(place.path, "objects"),
      GIT_SHALLOW_FILE: join(place.path, "shallow"),
      ...configVariables([
        ...rules.settings,
        ...settings,
        ["core.attributesFile", join(root, "git/attributes")],
        ["core.fsync", "objects"],
      ]),
    });
    for (;;) {
      const result = await command(git, rules);
      if (!(await answerCalls(join(root, "git/calls"), drivers))) return result;
    }
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}

/** Returns the contents of the `.gitattributes` of a tree, by their byte paths in the temporary repository. */
async function attributeFiles(git: Git, tree: string): Promise<[string, Buffer][]> {
  const listed = await objectOutput(git, ["diff-tree", "-r", "-z", EMPTY_TREE, tree, "--", ATTRIBUTE_FILES], [tree]);
  const entries = [...listed.toString("latin1").matchAll(ATTRIBUTES_ENTRY)];
  const contents = await readObjects(git, [...new Set(entries.map(([, id = ""]) => id))]);
  return entries.map(([, id = "", path = ""]) => [posix.join("files", path), contents.get(id) ?? Buffer.alloc(0)]);
}

/** With `merge.renormalize`, git passes each side through its filter. That cannot run here, so such files conflict. Pure. */
function withFilterRules(text: string, { settings, hasFilter }: MergeRules): string {
  const renormalizes = !/^(false|no|off|0|)$/i.test(new Map(settings).get("merge.renormalize") ?? "");
  if (!renormalizes) return text;
  return text.replace(/[ \t]filter=([^ \t\r\n\0]+)[^\r\n\0]*/g, (rest, name: string) => (hasFilter(name) ? `${rest} -merge` : rest));
}

/** Returns the drivers that some attributes or the rules name, and the settings by which git calls them. Pure. */
function driversFor(rules: MergeRules, attributes: string): { drivers: MergeDriver[]; settings: string[][] } {
  const names = new Set([...attributes.matchAll(/merge=([^ \t\r\n\0]+)/g)].map(([, name = ""]) => name));
  names.add(new Map(rules.settings).get("merge.default") ?? "text");
  const [drivers, settings]: [MergeDriver[], string[][]] = [[], []];
  for (const name of names) {
    const driver = rules.driver(name);
    if (driver === null) continue;
    // A failure while git merges several bases would make one side look unchanged.
    const [command, recursive] =
      driver === "withheld" ? ["exit 1", "binary"] : [`driver=${drivers.push(driver) - 1}; ${STAND_IN}`, driver.recursive ?? name];
    settings.push([`merge.${name}.driver`, command], [`merge.${name}.recursive`, recursive]);
    if (driver !== "withheld") names.add(recursive);
  }
  return { drivers, settings };
}

/** Runs the drivers for the calls that `STAND_IN` has recorded. Returns false if there was no new one. */
async function answerCalls(calls: string, drivers: readonly MergeDriver[]): Promise<boolean> {
  let hasAnswered = false;
  for (const call of (await namesIn(calls)).map((name) => join(calls, name))) {
    if ((await namesIn(call)).includes("result")) continue;
    const [index, ...values] = splitRecords(await readFile(join(call, "words")));
    const { content, isClean } = await (drivers[Number(index)] as MergeDriver).run({
      files: Object.fromEntries(await Promise.all(FILES.map(async (letter) => [letter, await readFile(join(call, letter))]))),
      words: Object.fromEntries(WORDS.map((letter, at) => [letter, values[at] ?? ""])),
    });
    await writeFile(join(call, "result"), content);
    if (isClean) await writeFile(join(call, "clean"), "");
    hasAnswered = true;
  }
  return hasAnswered;
}
