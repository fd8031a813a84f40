import { globSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

const SOURCES = globSync("server/**/*.ts", { exclude: ["**/*test.ts", "**/testing/**", "server/test/**"] });
const filesWith = (text: string) => SOURCES.filter((path) => readFileSync(path, "utf8").includes(text)).sort();

test("only createSandbox decides that programs run without a sandbox", () => {
  expect(filesWith("new NoSandbox(")).toEqual(["server/agents/sandbox/create-sandbox.ts"]);
  expect(filesWith("ProcessGroup.start(")).toEqual([
    "server/agents/process/no-sandbox.ts",
    "server/agents/sandbox/launchers/launched-runner.ts",
    // Passes it to createSandbox as `startUnisolated`.
    "server/agents/terminals/agent-terminal.ts",
  ]);
  expect(filesWith("startBySpawner")).toEqual([
    // These two configure a sandbox from outside.
    "server/agents/sandbox/limits/limits-part.ts",
    "server/agents/sandbox/network/packet-rules.ts",
    "server/agents/sandbox/runner/spawner.ts",
    // Installs the programs of agents in the gateway's own folder, without their install scripts.
    "server/features/agent-programs/npm.ts",
    // Compiles an installed adapter, and runs none of its code.
    "server/features/agent-programs/program-folder.ts",
    // Reads the version of a program on the gateway's own PATH.
    "server/features/agent-programs/vendor-program.ts",
    // Copies and searches folders with the system's tools.
    "server/repositories/setup/tree-programs.ts",
    "server/sessions/git/git-sandboxes.ts",
    // Git on repositories that no session can write.
    "server/sessions/git/git.ts",
  ]);
});
