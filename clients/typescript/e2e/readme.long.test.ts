import { execFile } from "node:child_process";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { InstalledPackage } from "../../../scripts/build/testing/installed-package.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { AUTHOR, expectTasksToLand } from "../../testing/landed-task.ts";

const run = promisify(execFile);
const PACKAGE = fileURLToPath(new URL("../", import.meta.url));
const TSC = fileURLToPath(new URL("../../../node_modules/.bin/tsc", import.meta.url));

/** Its build fails if the runtime needs anything that browsers lack. */
const installed = await InstalledPackage.make("clients/typescript");

afterAll(() => installed[Symbol.asyncDispose]());

/** Returns a new project with the package. */
async function newProject(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "diminuendo-readme-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  await cp(installed.folder, join(folder, "node_modules/@diminuendo/sdk"), { recursive: true });
  return folder;
}

/** Returns the programs of a README in order. */
async function programsOf(readme: string): Promise<string[]> {
  return [...(await readFile(readme, "utf8")).matchAll(/```ts\n(.*?)```/gs)].map(([, code]) => code ?? "");
}

/** Writes the first program of the repository's README and all of the package's into a project with the package. */
async function project(gatewayUrl: string): Promise<{ folder: string; programs: string[] }> {
  const folder = await newProject();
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
  const AGENTS_FILE = join(await temporaryFolder(), "agents.json");
  await writeFile(AGENTS_FILE, JSON.stringify({ author: AUTHOR }));
  const gateway = await GatewayProcess.start({ AGENTS_FILE });
  const { folder, programs } = await project(gateway.url);
  const outputOf = async (...args: string[]) => (await run(process.execPath, args, { cwd: folder, timeout: 120_000 })).stdout;
  const outputs: string[] = [];
  for (const program of programs) {
    const lands = (await readFile(join(folder, program), "utf8")).includes("landings.wait");
    if (lands) await expectTasksToLand(gateway, [(args) => outputOf(program, ...args)]);
    else outputs.push(await outputOf(program));
  }
  expect(outputs).toEqual([
    "Hello there\n",
    "Hello there\nturn_complete\n",
    "{ city: 'Lyon' }\n",
    expect.stringMatching(/^up to date at \d+, after \d+\nAnd this\nthe first turn was [0-9a-f-]{36}\n$/),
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
  // The types of Node.js would hide it if the package needed them.
  await writeFile(join(folder, "node.d.ts"), 'declare module "node:process" { export const argv: string[]; }');
  await run(TSC, [...options, "--allowImportingTsExtensions", "--exactOptionalPropertyTypes", "node.d.ts", ...programs], {
    cwd: folder,
  }).catch(({ stdout }: { stdout: string }) => expect.fail(stdout));
});

test("a CommonJS project finds the types of every entry, and can require the package", async () => {
  const folder = await newProject();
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
