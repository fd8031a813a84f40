import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import type { AcpAgent } from "../../generated/gateway/types.ts";
import { commandLineOf, managedProgramOf, PROGRAMS, withoutNpx } from "./agent-programs.ts";
import { withKeyAlias } from "./entry-secrets.ts";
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
    if (program.vendorPackage !== undefined) expect(tested).toContain(program.vendorPackage.replace(/(.+)@(.+)/, '"$1": "$2"'));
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

test.each([
  ["qwen --acp --auth-type gemini", "qwen"],
  ["copilot --acp --agent claude", "copilot"],
  ["goose acp --model qwen", undefined],
])("%s runs the known agent %s", (line, name) => {
  const [command = "", ...args] = line.split(" ");
  expect(knownAgentOf({ runtime: "acp", command, args })?.programs[0]).toBe(name);
});

test("Qwen Code receives a stored key of Alibaba with its address, and no other key goes there", () => {
  const entry: AcpAgent = { runtime: "acp", command: "qwen", credentials: ["DASHSCOPE_API_KEY"] };
  const [stored, other] = [{ DASHSCOPE_API_KEY: "stored" }, { DASHSCOPE_API_KEY: "stored", OPENAI_API_KEY: "other" }];
  expect(withKeyAlias(entry, { ...stored, OPENAI_MODEL: "mine" })).toMatchObject({
    OPENAI_API_KEY: "stored",
    OPENAI_BASE_URL: expect.stringContaining("aliyuncs.com"),
    OPENAI_MODEL: "mine",
  });
  expect(withKeyAlias(entry, other)).toEqual(other);
  expect(withKeyAlias({ ...entry, credentials: [] }, stored)).toEqual(stored);
});
