import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { configOfProgram, listPrograms } from "./agent-programs.ts";
import { KNOWN_HOMES, knownAgentOf } from "./known-agents.ts";

test("a program that is not installed runs in the version that is tested, and the gateway knows it and its keys", async () => {
  const empty = await temporaryFolder();
  const tested = await readFile("scripts/verify-agents/programs/package.json", "utf8");
  for (const { id, version, installed, credentials } of await listPrograms(empty)) {
    const config = await configOfProgram(id, empty);
    expect([installed, config?.command, config && knownAgentOf(config)]).toEqual([false, "npx", expect.any(Object)]);
    const [, name = "", pinned] = /^(.+)@(.+)$/.exec(config?.args?.[1] ?? "") ?? [];
    expect(pinned).toBe(version);
    expect(tested).toContain(`"${name.replace("opencode-ai", "opencode-linux-x64")}": "${version}"`);
    expect(KNOWN_HOMES.flatMap(({ keyVariables }) => keyVariables)).toEqual(expect.arrayContaining(credentials));
  }
  expect(await configOfProgram("unknown", empty)).toBeNull();
});

test("an installed program runs by its name, and a vendor's command still needs its adapter", async () => {
  const folder = await temporaryFolder();
  for (const name of ["gemini", "claude"]) await writeFile(join(folder, name), "", { mode: 0o755 });
  expect((await listPrograms(folder)).filter(({ installed }) => installed).map(({ id }) => id)).toEqual(["claude-code", "gemini-cli"]);
  expect(await configOfProgram("gemini-cli", folder)).toMatchObject({ command: "gemini", args: ["--acp"] });
  expect(await configOfProgram("claude-code", folder)).toMatchObject({ command: "npx" });
});
