import { spawnSync } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { startGateway } from "../bench/gateway-process.ts";
import { inTemporaryFolder } from "../bench/processes.ts";
import { onPath } from "../test/find-programs.ts";
import { LANGUAGES, type Language, PROMPT } from "./languages.ts";

/*
 * Installs the Go and Java SDKs as users do, generates other clients from the OpenAPI document, and runs a turn with each: `npm run
 * verify:clients [-- LANGUAGE…]`. Without arguments, it tries all languages whose tools are installed.
 */

const TIME_LIMIT_MS = 30 * 60_000;

/** Runs a command, and returns its output. @throws Error with the output if it fails */
function output(folder: string, [command = "", ...args]: readonly string[]): string {
  const { status, stdout, stderr, error } = spawnSync(command, args, { cwd: folder, encoding: "utf8", maxBuffer: 2 ** 26 });
  if (error !== undefined) throw error;
  if (status !== 0) throw new Error(`${command} ${args.join(" ")} exited with ${status}:\n${stdout}${stderr}`);
  return stdout;
}

/** Builds and runs a client. Returns what it prints. */
async function answerTo({ files, document, build, run }: Language, folder: string, url: string): Promise<string> {
  for (const [place, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, place)), { recursive: true });
    await writeFile(join(folder, place), content.replaceAll("http://127.0.0.1:8080", url));
  }
  if (document !== undefined) await writeFile(join(folder, "openapi.json"), await (await fetch(`${url}/docs/openapi/${document}`)).text());
  for (const command of build) output(folder, command);
  return output(folder, [...run, url]);
}

const isNamed = process.argv.length > 2;
const names = isNamed ? process.argv.slice(2) : Object.keys(LANGUAGES);
const unknown = names.filter((name) => !Object.hasOwn(LANGUAGES, name));
if (unknown.length > 0) {
  console.error(`Unknown language: ${unknown.join(", ")}. Available: ${Object.keys(LANGUAGES).join(", ")}.`);
  process.exit(2);
}
let passed = 0;
await inTemporaryFolder(async (folder) => {
  const gateway = await startGateway(join(folder, "data"));
  try {
    for (const name of names) {
      const language = LANGUAGES[name] as Language;
      const missing = language.needs.filter((program) => onPath(program) === null);
      if (missing.length > 0) {
        console.log(`not run  ${name}: ${missing.join(" and ")} not installed`);
        continue;
      }
      const began = performance.now();
      const answer = await answerTo(language, join(folder, name), `http://127.0.0.1:${gateway.port}`).catch((error: Error) => error);
      const isFine = typeof answer === "string" && answer.includes(PROMPT);
      if (isFine) passed++;
      else process.exitCode = 1;
      const seconds = Math.round((performance.now() - began) / 1000);
      console.log(isFine ? `ok       ${name}: ${seconds} s` : `FAILED   ${name}: ${answer instanceof Error ? answer.message : answer}`);
    }
  } finally {
    await gateway.end();
  }
}, TIME_LIMIT_MS);
if (passed < (isNamed ? names.length : 1)) process.exitCode = 1;
