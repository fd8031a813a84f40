import { readdir, readFile } from "node:fs/promises";
import { basename } from "node:path";
import { expect, test } from "vitest";
import { readOptions } from "../options.ts";
import { readSpec } from "../spec/spec.ts";

const spec = await readSpec();
const files = await readdir(new URL(".", import.meta.url));
const frozen = files.filter((file) => file.endsWith(".json")).map((file) => basename(file, ".json"));

test.each(frozen)("%s is frozen: its rules are those that it was published with", async (profile) => {
  const published = JSON.parse(await readFile(new URL(`./${profile}.json`, import.meta.url), "utf8")) as Record<string, string>;
  const rules = Object.fromEntries(spec.ofProfile(profile).map(({ id, level, sentence }) => [id, `${level}: ${sentence}`]));
  expect(rules, "A rule that is new or says something else belongs to the next version of the profile.").toEqual(published);
});

test("only a first version, or the one after the last frozen one, takes new rules", () => {
  const next = (profile: string) => profile.replace(/\d+$/, (version) => String(Number(version) + 1));
  const open = new Set(frozen.map(next).filter((profile) => !frozen.includes(profile)));
  expect(spec.profiles.filter((profile) => !frozen.includes(profile) && !open.has(profile) && !profile.endsWith("-v1"))).toEqual([]);
});

test("a run on both servers checks every version of every profile", () => {
  const { profiles } = readOptions(["--start", "gateway", "--start-concordance", "concordance"]);
  expect(spec.versionsOf(profiles)).toEqual(spec.profiles);
});
