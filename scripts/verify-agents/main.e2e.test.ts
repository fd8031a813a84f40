import { spawnSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { parseOptions } from "./options.ts";

const MAIN = fileURLToPath(new URL("main.ts", import.meta.url));

test("arguments select agents and checks", () => {
  expect([...parseOptions([]).checks.keys()]).toEqual(["claude", "codex", "gemini", "opencode", "copilot", "qwen", "pi", "llama.cpp"]);
  expect([...parseOptions(["codex", "--only", "an image on"]).checks]).toEqual([["codex", ["passes an image on"]]]);
  expect(parseOptions(["--only", "an image on", "--only", "creates a file"]).checks.get("codex")).toHaveLength(2);
  expect([...parseOptions(["--short"]).checks.values()].map((names) => names.length)).toEqual([1, 2, 1, 1, 1, 1, 1]);
});

test("only a run of everything may rewrite the table", () => {
  const runs = [[], ["--keep"], ["--short"], ["codex"], ["--only", "file"], ["--no-sandbox"], ["--instant"]];
  expect(runs.map((args) => parseOptions(args).isComplete)).toEqual([true, true, false, false, false, false, false]);
});

test.each([
  [["claud"], "Unknown agent: claud."],
  [["--only", "file", "--only", "nothing of the kind"], 'No check has "nothing of the kind" in its name.'],
  [["--quick"], "--quick"],
])("%j is rejected", (args, message) => {
  expect(() => parseOptions(args)).toThrow(message);
});

test("without a namespace, the command fails before it installs or starts an agent", async () => {
  const folder = await temporaryFolder();
  await writeFile(join(folder, "unshare"), "#!/bin/sh\necho 'Operation not permitted' >&2\nexit 1\n", { mode: 0o755 });
  const { status, stdout, stderr } = spawnSync(process.execPath, [MAIN], { env: { PATH: folder }, encoding: "utf8" });
  expect([status, stdout]).toEqual([2, ""]);
  expect(stderr).toContain("Cannot run the agents without a network: Operation not permitted");
});
