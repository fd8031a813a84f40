import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { NodeProcess } from "../../../concordance/testing/node-process.ts";
import { temporaryFolder } from "../../../concordance/testing/temporary-folder.ts";
import { InstalledPackage } from "../../../scripts/build/testing/installed-package.ts";

const run = promisify(execFile);
const PACKAGE = fileURLToPath(new URL("../", import.meta.url));
const MODULES = fileURLToPath(new URL("../../../node_modules/", import.meta.url));
const TSC = join(MODULES, ".bin/tsc");
const README = await readFile(join(PACKAGE, "README.md"), "utf8");

const installed = await InstalledPackage.make("clients/concordance");

afterAll(() => installed[Symbol.asyncDispose]());

/** Writes the programs of the README into a project that has installed the package, and returns their names. */
async function writePrograms(address: string): Promise<string[]> {
  await writeFile(join(installed.project, "package.json"), JSON.stringify({ type: "module" }));
  const blocks = [...README.matchAll(/```ts\n(.*?)```/gs)].map(([, code = ""]) => code.replaceAll("127.0.0.1:4100", address));
  const programs = blocks.map((_, index) => `example-${index}.ts`);
  await Promise.all(blocks.map((code, index) => writeFile(join(installed.project, programs[index] ?? ""), code)));
  return programs;
}

test("the examples run as they are, with the package that others install, and print what they say", async () => {
  const node = await NodeProcess.start({ dataDir: await temporaryFolder(), args: ["--bootstrap", "--log-level", "warn"] });
  onTestFinished(() => node.kill());
  const programs = await writePrograms(node.address);
  const outputs: string[] = [];
  for (const program of programs)
    outputs.push((await run(process.execPath, [program], { cwd: installed.project, timeout: 100_000 })).stdout);
  expect(outputs).toEqual(["1 dark\nlight\nlocale de\ntheme light\n", "set beta 1\n", "the version is 0\n"]);
});

test("the examples are well typed, also where there are no types of Node", async () => {
  const programs = await writePrograms("127.0.0.1:4100");
  const options = ["--noEmit", "--strict", "--module", "nodenext", "--target", "es2024", "--lib", "es2024,dom", "--types", ""];
  const strict = ["--skipLibCheck", "false", "--allowImportingTsExtensions", "--exactOptionalPropertyTypes"];
  await run(TSC, [...options, ...strict, ...programs], { cwd: installed.project }).catch(({ stdout }: { stdout: string }) =>
    expect.fail(stdout),
  );
});

test("the package has what it says, and nothing of its tests", () => {
  const files = ["dist/index.js", "dist/index.d.ts", "README.md", "LICENSE"];
  expect(files.filter((file) => !existsSync(join(installed.folder, file)))).toEqual([]);
  expect(existsSync(join(installed.folder, "dist/testing"))).toBe(false);
});

test("its version of ws is that of the repository", async () => {
  const manifest = async (path: string) => JSON.parse(await readFile(join(PACKAGE, path), "utf8")) as { dependencies: { ws: string } };
  expect((await manifest("package.json")).dependencies.ws).toBe((await manifest("../../package.json")).dependencies.ws);
});

test("every link leads to a file that is there", () => {
  const links = [...README.matchAll(/\]\(([^)#]+)\)/g)].map(([, link = ""]) => link);
  expect(links.filter((link) => !existsSync(join(PACKAGE, dirname(link), link.split("/").at(-1) ?? "")))).toEqual([]);
});
