import { execFile } from "node:child_process";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { GatewayProcess } from "../../testing/gateway-process.ts";

const run = promisify(execFile);
const PACKAGE = fileURLToPath(new URL("../", import.meta.url));
const TSC = fileURLToPath(new URL("../../../node_modules/.bin/tsc", import.meta.url));

/** Packs the package as for publishing, and installs it in a project. */
async function installPackage(target: string): Promise<void> {
  const folder = await temporaryFolder();
  const { stdout } = await run("npm", ["pack", "--json", "--pack-destination", folder], { cwd: PACKAGE });
  const filename = /"filename": "([^"]+)"/.exec(stdout)?.[1] ?? "";
  await mkdir(target, { recursive: true });
  await run("tar", ["-xzf", join(folder, filename), "-C", target, "--strip-components=1"]);
}

async function temporaryFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "diminuendo-readme-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  return folder;
}

/** Returns the programs of a README in order. */
async function programsOf(readme: string): Promise<string[]> {
  return [...(await readFile(readme, "utf8")).matchAll(/```ts\n(.*?)```/gs)].map(([, code]) => code ?? "");
}

/** Writes the first program of the repository's README and all of the package's into a project with the package. */
async function project(gatewayUrl: string): Promise<{ folder: string; programs: string[] }> {
  const folder = await temporaryFolder();
  await installPackage(join(folder, "node_modules/@diminuendo/sdk"));
  await writeFile(join(folder, "package.json"), JSON.stringify({ type: "module" }));
  const [first = ""] = await programsOf(join(PACKAGE, "../../README.md"));
  const blocks = [first, ...(await programsOf(join(PACKAGE, "README.md")))];
  const programs = blocks.map((_, index) => `example-${index}.ts`);
  await Promise.all(
    blocks.map((code, index) => writeFile(join(folder, programs[index] ?? ""), code.replaceAll("http://127.0.0.1:8080", gatewayUrl))),
  );
  return { folder, programs };
}

test("the examples of the READMEs are well typed, run as they are, and print what they say", async () => {
  const gateway = await GatewayProcess.start();
  const { folder, programs } = await project(gateway.url);
  const outputs: string[] = [];
  for (const program of programs) outputs.push((await run(process.execPath, [program], { cwd: folder, timeout: 120_000 })).stdout);
  expect(outputs).toEqual([
    "Hello there\n",
    "Hello there\nturn_complete\n",
    "{ city: 'Lyon' }\n",
    // The output after the second join depends on how much of the log the first loop has read.
    expect.stringMatching(/^((And this|up to date at \d+, after \d+|the first turn was [0-9a-f-]{36})\n){3}$/),
    "Hello there\n",
    "",
    "Greet waits: permission_requested\n",
    "1 message { text: 'Hello' }\n",
    expect.stringMatching(/^echo [1-9]\d*\n$/),
    [
      "0 preferences",
      "{ value: 'light', version: 2 } null",
      "VERSION_CONFLICT now at 2",
      "set theme dark",
      "set theme light",
      "delete theme null",
      "",
    ].join("\n"),
    "Hello\nuser Hello\nagent Hello\n409 VERSION_CONFLICT\n",
    "",
    "",
    "connecting  \nopen  \nSESSION_NOT_FOUND false\nclosed  \n",
  ]);

  const options = [
    "--noEmit",
    "--strict",
    "--module",
    "nodenext",
    "--target",
    "es2024",
    "--lib",
    "es2024,dom",
    "--types",
    "",
    "--skipLibCheck",
    "false",
  ];
  await run(TSC, [...options, "--allowImportingTsExtensions", "--exactOptionalPropertyTypes", ...programs], { cwd: folder }).catch(
    ({ stdout }: { stdout: string }) => expect.fail(stdout),
  );
});

test("a CommonJS project finds the types of every entry, and can require the package", async () => {
  const folder = await temporaryFolder();
  await installPackage(join(folder, "node_modules/@diminuendo/sdk"));
  const { exports } = JSON.parse(await readFile(join(PACKAGE, "package.json"), "utf8"));
  const entries = Object.keys(exports).map((entry, index) => `export type * as entry${index} from "@diminuendo/sdk${entry.slice(1)}";`);
  const program = `import { RestClient } from "@diminuendo/sdk";
import type { paths } from "@diminuendo/sdk/openapi";
import { EMPTY_VIEW } from "@diminuendo/sdk/view";
type Body = paths["/api/v1/sessions"]["post"]["requestBody"]["content"]["application/json"];
const body: Body = { agentType: "echo" };
// @ts-expect-error
const wrong: Body = { agentType: 1 };
// @ts-expect-error
const alsoWrong: number = new RestClient({ url: "http://127.0.0.1" });
console.log(typeof RestClient, EMPTY_VIEW.queue.length, body.agentType);`;
  await writeFile(join(folder, "program.ts"), [program, ...entries].join("\n"));
  // The package's own TypeScript is a version that still has the resolution of Node 10.
  const compile = [join(PACKAGE, "node_modules/typescript/bin/tsc"), "program.ts", "--strict", "--skipLibCheck", "--target", "es2022"];
  for (const module of ["node16", "commonjs"]) {
    await run(process.execPath, [...compile, "--module", module], { cwd: folder }).catch(({ stdout }) => expect.fail(stdout));
    expect((await run(process.execPath, ["program.js"], { cwd: folder })).stdout).toBe("function 0 echo\n");
  }
});

test("the runtime needs nothing but what browsers have", async () => {
  await run(TSC, ["--noEmit", "-p", PACKAGE]).catch(({ stdout }: { stdout: string }) => expect.fail(stdout));
});
