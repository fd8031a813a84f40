import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { commandLineOf, managedProgramOf, PROGRAMS, withoutNpx } from "./agent-programs.ts";
import { KNOWN_HOMES, knownAgentOf } from "./known-agents.ts";

test("each program has the version that is tested, and the gateway knows it and its keys", async () => {
  const tested = await readFile("scripts/verify-agents/programs/package.json", "utf8");
  for (const program of PROGRAMS) {
    const { packageName, version, command, credentials } = program;
    const entry = { runtime: "acp", ...commandLineOf(program, null) } as const;
    expect(withoutNpx(entry)).toEqual({ runtime: "acp", ...commandLineOf(program, command) });
    expect(knownAgentOf(entry)).toBeDefined();
    expect(knownAgentOf(withoutNpx(entry))).toBe(knownAgentOf(entry));
    expect(tested).toContain(`"${packageName.replace("opencode-ai", "opencode-linux-x64")}": "${version}"`);
    expect(KNOWN_HOMES.flatMap(({ keyVariables }) => keyVariables)).toEqual(expect.arrayContaining([...credentials]));
  }
});

test.each([
  ["/usr/bin/npx --yes @google/gemini-cli --acp", "gemini-cli"],
  ["npx opencode-ai acp", "opencode"],
  ["npx -y @google/gemini-cli@0.1.0", undefined],
  ["npx -y @google/gemini-cli@latest", undefined],
  ["npx --registry=https://npm.example @google/gemini-cli", undefined],
  ["npx -y wrapper @google/gemini-cli", undefined],
  ["bunx @google/gemini-cli", undefined],
])("the managed program of %s is %s", (line, id) => {
  const [command = "", ...args] = line.split(" ");
  expect(managedProgramOf({ runtime: "acp", command, args })?.id).toBe(id);
});
