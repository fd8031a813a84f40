import { expect, test } from "vitest";
import type { GatewayError } from "../../core/request/gateway-error.ts";
import { mergedTreeOf } from "../../sessions/changes/trees.ts";
import type { Setting } from "../folders/user-git.ts";
import { expectNoNewFilters, filterCommands } from "./new-filters.ts";

const OWN = "filter.own.clean\nsh './tools/clean.sh'|tidy\0filter.own.smudge\nnode --require=hook.js /home/ada/site/smudge.js\0";
const LFS = "filter.lfs.process\ngit-lfs filter-process\0";

/** @param config as `git config -z` lists it */
function settingsIn(config: string): Setting[] {
  return [...config.matchAll(/([^\n]+)\n([^\0]*)\0/g)].map(([, key = "", value = ""]) => ({ key, value, file: "" }));
}

/** Whether the change of a file is rejected. */
async function isRejected(config: string, path: string, after: string | null, before: string | null = null, mode = "100644") {
  // The ID of a blob stands for its content.
  const bare = { text: async (args: string[]) => args.at(-1) };
  const fileOf = (id: string | null) => (id === null ? null : { mode, id });
  return expectNoNewFilters(bare as never, settingsIn(config), [
    { path, bytes: Buffer.from(path), before: fileOf(before), after: fileOf(after) },
  ]).then(
    () => false,
    ({ code, data }: GatewayError) => {
      expect([code, data.details]).toEqual(["CONFLICT", [{ path: "/commit", message: path }]]);
      return true;
    },
  );
}

test("a new line of attributes is rejected if it may select a filter of the user", async () => {
  const rejected = [
    "* filter=own",
    "* text\tfilter=own\r",
    "* filter=own\0x",
    '"a filter=own "',
    "* macro",
    "* text textual",
    "* subtext",
    "a# m",
  ];
  const accepted = [
    ...["", "a", " \t# a filter=own", "* filter=lfs", "* filter=other", "* -filter !macro eol=lf", '"a \\" b" text', "  a text"],
    "* text binary diff merge delta crlf ident whitespace lockable export-ignore export-subst linguist-vendored gitlab-generated",
  ];
  for (const line of [...rejected, ...accepted]) {
    const result = await isRejected(OWN + LFS, ".gitattributes", `old filter=own\n${line}\n`, "old filter=own\n");
    expect(result, line).toBe(rejected.includes(line));
  }
  expect(await isRejected(LFS, ".gitattributes", "* macro filter=own")).toBe(false);
  expect(await isRejected(OWN, ".gitattributes", "* filter=own", null, "100755")).toBe(true);
  expect(await isRejected(OWN, ".gitattributes", "* filter=own", null, "120000")).toBe(false);
});

test("only attributes, the scripts of filters and the settings of LFS are protected", async () => {
  const rejected = ["d/.gitattributes", ".GitAttributes", ".lfsconfig", ".LFSconfig", "tools/clean.sh", "tidy", "hook.js", "smudge.js"];
  const accepted = ["a.gitattributes", ".gitattributes.old", "d/.lfsconfig", "lean.sh", "tools", "git-lfs"];
  for (const path of [...rejected, ...accepted])
    expect(await isRejected(OWN + LFS, path, "* filter=own"), path).toBe(rejected.includes(path));
  expect([await isRejected(OWN, ".lfsconfig", "* filter=own"), await isRejected(LFS, ".lfsconfig", null, "old")]).toEqual([false, false]);
  expect([await isRejected(LFS, ".lfsconfig", "new"), await isRejected(OWN, "tidy", null, "old")]).toEqual([true, true]);
});

test("a filter is known by any of its three commands", () => {
  const settings = "filter.a.b.clean\none\0filter.c.smudge\ntwo\0filter.d.process\nthree\0filter.e.required\ntrue\0";
  const filters = filterCommands(settingsIn(settings));
  expect([...filters].map(([name, commands]) => `${name} ${commands.trim()}`)).toEqual(["a.b one", "c two", "d three"]);
});

test("a git that cannot merge is reported, and not taken for a conflict", async () => {
  const merge = async (exitCode: number, line: string, output = "") =>
    mergedTreeOf({ exitCode, lines: ["hint: first", line], output: Buffer.from(output) });
  for (const line of ["usage: git merge-tree", "fatal: unknown rev --write-tree"])
    await expect(merge(128, line)).rejects.toThrow("git 2.38");
  await expect(merge(1, "fatal: no commit")).rejects.toThrow("no commit");
  await expect(merge(128, "fatal: no space", "tree\0")).rejects.toThrow("no space");
});
