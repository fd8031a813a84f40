import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { startsContainers } from "./entry-programs.ts";

test.each([
  [["docker", "run", "-i", "coder"], true],
  [["/usr/bin/podman", "run", "-i", "coder"], true],
  [["sudo", "-n", "docker", "run", "coder"], true],
  [["sh", "-c", 'exec docker run -i -v "$PWD:$PWD" coder'], true],
  [["coder", "--instructions", "Use docker run for tests."], false],
  [["env", "PROFILE=docker", "coder", "run"], false],
  [["/opt/docker/coder", "run"], false],
])("the program %j starts containers: %s", async ([command = "", ...args], expected) => {
  expect(await startsContainers({ runtime: "acp", command, args }, "")).toBe(expected);
});

test.each([
  ['#!/usr/bin/env bash\nset -e\nexec podman \\\n  --remote run -i coder "$@"\n', true],
  ['#!/bin/sh\n# Was: docker run coder\necho "Try docker run coder" >&2\nexec coder\n', false],
  ['#!/usr/bin/env node\nconst help = "docker run coder";\n', false],
])("the script %j starts containers: %s", async (script, expected) => {
  const folder = await temporaryFolder();
  await writeFile(join(folder, "coder"), script, { mode: 0o755 });
  expect(await startsContainers({ runtime: "acp", command: "coder" }, folder)).toBe(expected);
});

test("the MCP servers of an entry count", async () => {
  const mcpServers = { github: { command: "docker", args: ["run", "-i", "github"] } };
  expect(await startsContainers({ runtime: "ensemble", api: "ollama", model: "m", mcpServers }, "")).toBe(true);
});
