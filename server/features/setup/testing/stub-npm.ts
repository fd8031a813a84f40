import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { onTestFinished, vi } from "vitest";
import { readIfExists } from "../../../core/util/files.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";

/** Installs a package with the command `codex-acp`, or has the fault that `NPM_FAULT` names. */
const NPM = `#!${process.execPath}
const fs = require("node:fs");
const [, , command, spec] = process.argv;
const fault = process.env.NPM_FAULT;
fs.appendFileSync(__dirname + "/calls", spec + "\\n");
if (fault === "offline") {
  console.error("npm error request to https://me:hunter2@npm.example/token123/codex failed, reason: ECONNREFUSED");
  process.exit(1);
}
if (fault === "stalled") setInterval(() => undefined, 1000);
if (fault === "full") console.error("npm warn tar TAR_ENTRY_ERROR ENOSPC: no space left on device, write");
const cache = process.argv.find((word) => word.startsWith("--cache="))?.slice("--cache=".length);
if (cache) fs.mkdirSync(cache);
else if (fault === "homeless") process.exit(1);
if (command === "view") console.log("99.0.0");
fs.mkdirSync("node_modules/.bin", { recursive: true });
fs.writeFileSync("node_modules/agent.js", "");
if (fault !== "empty") fs.symlinkSync("../agent.js", "node_modules/.bin/codex-acp");
const optionalDependencies = { ["binary-" + (fault === "dropped" ? process.platform : "other") + "-" + process.arch]: "1" };
fs.writeFileSync("node_modules/.package-lock.json", JSON.stringify({ packages: { "node_modules/agent": { optionalDependencies } } }));
`;

/** Puts a stand-in for npm first in `PATH`, until the test ends. Returns its folder, and the packages that it was asked for. */
export async function stubNpm(): Promise<{ bin: string; calls: () => Promise<string[]> }> {
  const bin = await temporaryFolder();
  await writeFile(join(bin, "npm"), NPM, { mode: 0o755 });
  // The user's own Codex would take precedence over an installed one. Other folders stay, because the test may still need git or a shell.
  const folders = (process.env["PATH"] ?? "").split(delimiter).filter((folder) => !existsSync(join(folder, "codex-acp")));
  vi.stubEnv("PATH", [bin, ...folders].join(delimiter));
  onTestFinished(() => void vi.unstubAllEnvs());
  return { bin, calls: async () => ((await readIfExists(join(bin, "calls"))) ?? "").split("\n").slice(0, -1) };
}
