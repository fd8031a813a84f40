import { readFileSync } from "node:fs";
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { buildManifest } from "./manifest.ts";
import { ENDPOINT_FILE, newEndpoint } from "./test/new-endpoint.ts";
import { generatedFiles, RepositoryCopy } from "./test/repository-copy.ts";

/* Each run of the generator takes seconds, so a test changes as much at once as can be told apart. */

let copy: RepositoryCopy;
beforeAll(async () => {
  copy = await RepositoryCopy.make();
});
afterAll(() => copy[Symbol.asyncDispose]());

/** The generated files of the copy, by path. */
async function contents(): Promise<Record<string, string>> {
  return Object.fromEntries((await generatedFiles(copy.root)).map((path) => [path, readFileSync(copy.path(path), "latin1")]));
}

/** Changes a file of the copy, and returns a function that restores it. */
async function change(path: string, rewrite: (text: string) => string): Promise<() => Promise<void>> {
  const before = await readFile(copy.path(path), "utf8");
  const after = rewrite(before);
  expect(after).not.toBe(before);
  await writeFile(copy.path(path), after);
  return () => writeFile(copy.path(path), before);
}

/** Runs the check, which must fail and write nothing. Returns the differences that it reports. */
async function reportedDifferences(): Promise<string[]> {
  const before = await contents();
  const { code, output } = await copy.generate("--check");
  expect(code).toBe(1);
  expect(output).toContain("\n\nThe generated files do not match the spec. Run: npm run generate\n");
  expect(await contents()).toEqual(before);
  return output.split("\n\n")[0]?.split("\n").sort() as string[];
}

test("pages of the manual that are behind are reported; the location, tests and readmes change no generated file", async () => {
  for (const path of ["spec/protocol/README.md", "spec/protocol/test/compile.ts", "scripts/generate/test/repository-copy.ts"]) {
    await appendFile(copy.path(path), "\n");
  }
  const restore = [
    await change("server/core/config/variable-definitions.ts", (text) => text.replace('"8080"', '"8081"')),
    await change("docs/reference/commands.md", (text) => `${text}\nA remark.\n`),
  ];
  expect(await reportedDifferences()).toEqual(["differs: docs/reference/commands.md", "differs: docs/reference/variables.md"]);
  for (const undo of restore) await undo();
});

test("a spec that is ahead of its generated files is reported, and so are the examples that documents show", async () => {
  const phrase = "A conversation with one agent";
  const documents = ["generated/openrpc/concordance-stream.json", "generated/openrpc/gateway-acp.json"];
  // So these can differ by their examples only.
  for (const path of documents) expect(await readFile(copy.path(path), "utf8")).not.toContain(phrase);
  const restore = [
    await change("spec/gateway/session.tsp", (text) => text.replace(phrase, "A talk with one agent")),
    await change("spec/examples/concordance/Entry.json", (text) => text.replaceAll("midnight", "dawn")),
    await change("spec/examples/ConfigSetParams.json", (text) => text.replaceAll("dark", "dawn")),
  ];
  const changed = ["generated/protocol.json", "generated/gateway/types.ts", "generated/manifest.json", ...documents];
  expect(await reportedDifferences()).toEqual(expect.arrayContaining(changed.map((path) => `differs: ${path}`)));
  for (const undo of restore) await undo();
});

test.each([
  ["spec", "spec/concordance/kv.tsp"],
  ["generator", "scripts/generate/emit/routes.ts"],
] as const)("the manifest says when only the %s has changed", async (part, path) => {
  const manifest = () => buildManifest(copy.root, new Map());
  const { [part]: hashBefore, ...othersBefore } = manifest();
  await change(path, (text) => `${text}\n// A remark.\n`);
  const { [part]: hash, ...others } = manifest();
  expect(hash).not.toBe(hashBefore);
  expect(others).toEqual(othersBefore);
});

test.each([
  ["breaks the language", ["model {"]],
  ["breaks rules of the protocol", ['@message model Lost { type: "lost" }', '@route("/lost") @post op lost(): Deleted | Problem;']],
  [
    "an emitter rejects",
    [
      '@route("/api/v1/lost") @tag("Projects") interface Lost { /** Lists. */ @get @publicAccess list(@query cursor?: Cursor): Deleted | Problem; }',
    ],
  ],
])("a spec that %s generates nothing, and the author is told where, without a stack trace", async (_, faults) => {
  const path = "spec/rest/projects.tsp";
  const before = await contents();
  const lines = (await readFile(copy.path(path), "utf8")).split("\n");
  const restore = await change(path, () => [...lines, ...faults].join("\n"));
  const { code, output } = await copy.generate();
  await restore();
  expect(code).toBe(1);
  for (const index of faults.keys()) expect(output).toMatch(new RegExp(`^${path}:${lines.length + index + 1}:\\d+ - error`, "m"));
  expect(output).not.toMatch(/^\s+at /m);
  expect(await contents()).toEqual(before);
});

test("a new endpoint only adds a few lines, and the result is the same without the cache", async () => {
  const before = await contents();
  await appendFile(copy.path(ENDPOINT_FILE), newEndpoint(1));
  expect(await copy.generate()).toMatchObject({ code: 0 });
  const after = await contents();
  const changed = Object.keys(before).filter((path) => before[path] !== after[path] && /\.(js|ts|py)$/.test(path));
  const linesOf = (text = "") => text.split("\n");
  expect(changed.filter((path) => !isWithin(linesOf(before[path]), linesOf(after[path])))).toEqual([]);
  const added = changed.reduce((sum, path) => sum + linesOf(after[path]).length - linesOf(before[path]).length, 0);
  expect(added).toBeLessThan(400);
  expect(await copy.generate("--check")).toMatchObject({ code: 0 });
});

/** Returns true if all of some lines are among others, in the same order. */
function isWithin(lines: readonly string[], others: readonly string[]): boolean {
  return others.reduce((found, line) => (line === lines[found] ? found + 1 : found), 0) === lines.length;
}
