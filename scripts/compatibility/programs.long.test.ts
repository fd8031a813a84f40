import { execFile } from "node:child_process";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { CHECKOUT, startGateway } from "./gateway.ts";
import { RELEASED, releasesWith } from "./releases.ts";

/*
 * Compiles and runs the example programs from the SDK READMEs of released versions with the current SDK and gateway.
 */

const run = promisify(execFile);
/** Sources of the entry points that the programs import. */
const ENTRIES = { index: "clients/typescript/src/index.ts", view: "clients/typescript/src/view/index.ts" };
const TSC = join(CHECKOUT, "node_modules/typescript/bin/tsc");
const COMPILER_OPTIONS = { module: "nodenext", target: "es2024", lib: ["es2024", "dom"], types: [], strict: true, noEmit: true };

test("programs written for the released SDKs compile and run", async () => {
  const gateway = await startGateway(CHECKOUT, await temporaryFolder());
  onTestFinished(() => gateway.end("SIGKILL"));
  const folder = await temporaryFolder();
  const installed = join(folder, "node_modules/@diminuendo/sdk");
  await mkdir(installed, { recursive: true });
  await writeFile(join(installed, "package.json"), JSON.stringify({ type: "module", exports: { ".": "./index.js", "./*": "./*.js" } }));
  for (const [entry, source] of Object.entries(ENTRIES)) {
    const code = `export * from ${JSON.stringify(join(CHECKOUT, source))};\n`;
    for (const file of [`${entry}.js`, `${entry}.d.ts`]) await writeFile(join(installed, file), code);
  }
  const options = { ...COMPILER_OPTIONS, allowImportingTsExtensions: true, exactOptionalPropertyTypes: true };
  await writeFile(join(folder, "tsconfig.json"), JSON.stringify({ compilerOptions: options }));
  await writeFile(join(folder, "package.json"), JSON.stringify({ type: "module" }));

  /** Names of files by their code, so that a program which several releases have runs once. */
  const programs = new Map<string, string>();
  for (const version of await releasesWith("sdk.md")) {
    const blocks = [...(await readFile(new URL(`${version}/sdk.md`, RELEASED), "utf8")).matchAll(/```ts\n(.*?)```/gs)];
    expect(blocks.length, version).toBeGreaterThan(5);
    for (const [index, [, code = ""]] of blocks.entries()) programs.set(code, `program-${version}-${index}.ts`);
  }
  for (const [code, file] of programs) await writeFile(join(folder, file), code.replaceAll("http://127.0.0.1:8080", gateway.url));
  await run(TSC, ["-p", folder]).catch(({ stdout }: { stdout: string }) => expect.fail(stdout));
  for (const file of programs.values()) {
    const { stderr } = await run(process.execPath, [file], { cwd: folder, timeout: 60_000 });
    expect(stderr, file).toBe("");
  }
});
