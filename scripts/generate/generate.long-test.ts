import { appendFile, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { manifestOf } from "./manifest.ts";
import { GENERATED_FOLDERS, generatedFiles, RepositoryCopy, ROOT } from "./test/repository-copy.ts";

/* Each run of the generator takes seconds, so a test changes as much at once as can be told apart. */

let copy: RepositoryCopy;
beforeAll(async () => {
  copy = await RepositoryCopy.make();
});
afterAll(() => copy[Symbol.asyncDispose]());

/** The generated files of a folder, by path. */
async function contents(root: string): Promise<Map<string, string>> {
  const paths = await generatedFiles(root);
  return new Map(await Promise.all(paths.map(async (path): Promise<[string, string]> => [path, await readFile(join(root, path), "utf8")])));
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
  const before = await contents(copy.root);
  const { code, output } = await copy.generate("--check");
  expect(code).toBe(1);
  expect(output).toContain("\n\nThe generated files do not match the spec. Run: npm run generate\n");
  expect(await contents(copy.root)).toEqual(before);
  return output.split("\n\n")[0]?.split("\n").sort() as string[];
}

test("generating in an empty folder elsewhere gives the files of this repository, and tests and readmes have no part in it", async () => {
  for (const path of ["spec/protocol/README.md", "spec/protocol/test/compile.ts", "scripts/generate/test/repository-copy.ts"]) {
    await appendFile(copy.path(path), "\n");
  }
  for (const folder of GENERATED_FOLDERS) await rm(copy.path(folder), { recursive: true });
  expect(await copy.generate()).toMatchObject({ code: 0 });
  const [here, there] = await Promise.all([contents(ROOT), contents(copy.root)]);
  const different = [...new Set([...here.keys(), ...there.keys()])].filter((path) => here.get(path) !== there.get(path));
  expect(different, "Run: npm run generate").toEqual([]);
});

test("pages of the manual that are behind their definitions are reported", async () => {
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
    await change("spec/examples/concordance/Entry/valid-full.json", (text) => text.replace("midnight", "dawn")),
    await change("spec/examples/ConfigSetParams/valid-full.json", (text) => text.replace("large", "dawn")),
  ];
  const changed = ["generated/protocol.json", "generated/gateway/types.ts", "generated/manifest.json", ...documents];
  expect(await reportedDifferences()).toEqual(expect.arrayContaining(changed.map((path) => `differs: ${path}`)));
  for (const undo of restore) await undo();
});

test.each([
  ["spec", "spec/concordance/kv.tsp"],
  ["generator", "scripts/generate/emit/routes.ts"],
] as const)("the manifest says when only the %s has changed", async (part, path) => {
  const manifest = () => manifestOf(copy.root, new Map());
  const { [part]: hashBefore, ...othersBefore } = await manifest();
  await change(path, (text) => `${text}\n// A remark.\n`);
  const { [part]: hash, ...others } = await manifest();
  expect(hash).not.toBe(hashBefore);
  expect(others).toEqual(othersBefore);
});

test.each([
  ["breaks the language", (text: string) => `${text}\nmodel {`],
  ["breaks a rule of the protocol", (text: string) => `${text}\n@message model Lost { type: "lost" }`],
  ["has an endpoint without a permission", (text: string) => `${text}\n@route("/lost") @post op lost(): Deleted | Problem;`],
])("a spec that %s generates nothing, and the author is told where", async (_, rewrite) => {
  const before = await contents(copy.root);
  const restore = await change("spec/gateway/members.tsp", rewrite);
  const { code, output } = await copy.generate();
  expect(code).not.toBe(0);
  expect(output).toMatch(/members\.tsp:\d+:\d+ - error/);
  expect(await contents(copy.root)).toEqual(before);
  await restore();
});
