import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { onTestFinished, vi } from "vitest";
import { readIfExists } from "../../../core/util/files.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";

/** Installs a package with the commands of the adapters, which run `agent.js` of the same folder, or has the fault that `NPM_FAULT` names. */
const NPM = `#!${process.execPath}
const fs = require("node:fs");
const [, , command] = process.argv;
const fault = process.env.NPM_FAULT;
fs.appendFileSync(__dirname + "/calls", process.argv.slice(3).filter((word) => word.includes("@")).join(" ") + "\\n");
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
fs.copyFileSync(__dirname + "/agent.js", "node_modules/agent.js");
if (fault !== "empty") for (const name of ["codex-acp", "claude-agent-acp", "pi-acp"]) fs.symlinkSync("../agent.js", "node_modules/.bin/" + name);
const isOmitted = process.argv.includes("--omit=optional") && !process.argv.includes("--include=optional");
if (!isOmitted) fs.writeFileSync("node_modules/binary", "");
const optionalDependencies = { ["binary-" + (fault === "dropped" || isOmitted ? process.platform : "other") + "-" + process.arch]: "1" };
fs.writeFileSync("node_modules/.package-lock.json", JSON.stringify({ packages: { "node_modules/agent": { optionalDependencies } } }));
`;

/** Puts a stand-in for npm first in `PATH`, until the test ends. Returns its folder, and the packages that it was asked for. */
export async function stubNpm(): Promise<{ bin: string; calls: () => Promise<string[]> }> {
  const bin = await temporaryFolder();
  await writeFile(join(bin, "npm"), NPM, { mode: 0o755 });
  await writeFile(join(bin, "agent.js"), "");
  // The user's own programs would take precedence over installed ones. Other folders stay, because the test may need git or a shell.
  const hasAgent = (folder: string) => ["codex-acp", "claude-agent-acp", "claude", "pi-acp"].some((name) => existsSync(join(folder, name)));
  const folders = (process.env["PATH"] ?? "").split(delimiter).filter((folder) => !hasAgent(folder));
  vi.stubEnv("PATH", [bin, ...folders].join(delimiter));
  onTestFinished(() => void vi.unstubAllEnvs());
  return { bin, calls: async () => ((await readIfExists(join(bin, "calls"))) ?? "").split("\n").slice(0, -1) };
}

/** Writes a `claude` into the folder of `stubNpm`, and returns its path. By default it has the oldest version that works. */
export async function stubClaude(bin: string, script = "echo '2.1.328 (Claude Code)'"): Promise<string> {
  vi.stubEnv("CLAUDE_CODE_EXECUTABLE", undefined);
  await writeFile(join(bin, "claude"), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return join(bin, "claude");
}
