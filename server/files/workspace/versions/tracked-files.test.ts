import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import type { KnownFile } from "./known-file.ts";
import type { PresentFile } from "./present-files.ts";
import { TrackedFiles } from "./tracked-files.ts";

test("a comparison lists a file with an entry only if it has changed, or if the checkpoints would not show that", async () => {
  const checkpoints = { differences: async () => new Map(), submodules: async () => [] };
  const tracked = new TrackedFiles(stub({ checkpoints }));
  const paths = ["settled", "touched", "ignored", "private", "recent", "outdated"];
  const known = new Map<string, KnownFile>(paths.map((path) => [path, stub({ stamp: path === "recent" ? null : "1", deleted: false })]));
  const others: Record<string, object> = { private: { permissions: 0o600 }, recent: { stamp: null }, outdated: { stamp: "2" } };
  const present = new Map<string, PresentFile>(paths.map((path) => [path, stub({ stamp: "1", permissions: undefined, ...others[path] })]));
  const listed = async (before: string) => {
    const { candidates, settled } = await tracked.compare(before, { tree: "next", outside: [], touched: ["touched"] }, known);
    return [paths.filter((path) => candidates.includes(path)), [...settled.keys()]];
  };
  const first = await tracked.compare("first", { tree: "first", outside: ["ignored"], touched: [] }, known);
  tracked.noteListing(first, { present, unlisted: new Map(), isWhole: true });
  expect(await listed("first")).toEqual([paths.slice(1), ["settled"]]);
  expect(await listed("other")).toEqual([paths, []]);
  tracked.forgetListing();
  expect(await listed("first")).toEqual([paths, []]);
});
