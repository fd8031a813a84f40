import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { range, Sample } from "./sample.ts";

const ITEMS = range(0, 23);

test.each([1, 5, 23, 100])("consecutive seeds cover every item once, and no sample of one in %i is empty", (n) => {
  const samples = range(1000, 1000 + Math.min(n, ITEMS.length)).map((seed) => new Sample({ SEED: String(seed) }).oneIn(n, ITEMS));
  expect(samples.flat().sort((a, b) => a - b)).toEqual(ITEMS);
  expect(samples).not.toContainEqual([]);
});

test("FULL=1 selects everything, and a named variable overrides the size", () => {
  const full = new Sample({ SEED: "3", FULL: "1", KILLS: "7" });
  expect(full.oneIn(5, ITEMS)).toEqual(ITEMS);
  expect([full.size(2, 50), full.size(2, 50, "KILLS"), full.size(2, 50, "ROUNDS")]).toEqual([50, 7, 50]);
  expect(new Sample({ SEED: "3" }).runs(2, 50)).toEqual({ seed: 3, numRuns: 2 });
});

test("without git, the seed is the number of the day", () => {
  const before = Math.floor(Date.now() / 86_400_000);
  const { seed } = new Sample({ PATH: "/nowhere" });
  expect([before, before + 1]).toContain(seed);
});

test("the seed comes from the commit hash", async () => {
  const env = { PATH: process.env["PATH"], GIT_DIR: await temporaryFolder() };
  const git = (...args: string[]) => execFileSync("git", args, { env, encoding: "utf8", input: "" }).trim();
  git("init", "--bare", "--quiet");
  const commit = git("-c", "user.name=Test", "-c", "user.email=test@example.com", "commit-tree", git("mktree"), "-m", "Empty");
  git("update-ref", "HEAD", commit);
  expect(new Sample(env).seed).toBe(Number.parseInt(commit.slice(0, 7), 16));
});

test("a variable that is not a whole number is rejected", () => {
  expect(() => new Sample({ SEED: "abc" })).toThrow('SEED must be a whole number, but is "abc".');
});
