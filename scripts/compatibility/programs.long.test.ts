import { execFile } from "node:child_process";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { startGateway } from "./gateway.ts";
import { RELEASED, releasesWith } from "./releases.ts";

/*
 * Compiles and runs the example programs from the SDK READMEs of released versions with the current SDK and gateway.
 */

const run = promisify(execFile);
const CHECKOUT = fileURLToPath(new URL("../..", import.meta.url));
/** Sources of the entry points that the programs import. */
const ENTRIES = { index: "clients/typescript/src/index.ts", view: "clients/typescript/src/view/index.ts" };
const TSC = join(CHECKOUT, "node_modules/typescript/bin/tsc");
const COMPILER_OPTIONS = { module: "nodenext", target: "es2024", lib: ["es2024", "dom"], types: [], strict: true, noEmit: true };

test.each(await releasesWith("sdk.md"))("programs written for the SDK of %s compile and run", async (version) => {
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

  const readme = await readFile(new URL(`${version}/sdk.md`, RELEASED), "utf8");
  const programs = [...readme.matchAll(/```ts\n(.*?)```/gs)].map(([, code = ""]) => code.replaceAll("http://127.0.0.1:8080", gateway.url));
  expect(programs.length).toBeGreaterThan(5);
  await Promise.all(programs.map((code, index) => writeFile(join(folder, `program-${index}.ts`), code)));
  await run(TSC, ["-p", folder]).catch(({ stdout }: { stdout: string }) => expect.fail(stdout));
  for (const index of programs.keys()) {
    const { stderr } = await run(process.execPath, [`program-${index}.ts`], { cwd: folder, timeout: 60_000 });
    expect(stderr).toBe("");
  }
});
