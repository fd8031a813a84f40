import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { replaceFile } from "../../../core/util/durable-files.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { explainExit } from "../../acp/agent-failure.ts";
import { startProgram } from "../../acp/program/run-program.ts";
import { mcpFailureOf } from "../../mcp/mcp-failure.ts";
import { testIsolation, testSandbox } from "../testing/test-sandbox.ts";

test("a hidden file in a readable folder stays hidden when the operator replaces it", async () => {
  const folder = await temporaryFolder();
  const agentsFile = join(folder, "agents.json");
  await Promise.all([writeFile(agentsFile, "first key"), writeFile(join(folder, "agent.js"), "program")]);
  const { run } = await testSandbox({ isolation: { read: [folder], hidden: [agentsFile] } });
  expect((await run(`cat ${folder}/*`)).stdout).toBe("program");
  await replaceFile(agentsFile, "second key");
  expect((await run(`cat ${folder}/*`)).stdout).toBe("program");
});

test("programs find their user, their host and the folder for the socket of PostgreSQL, and a login shell keeps PATH", async () => {
  const { run } = await testSandbox();
  const script =
    'touch /var/run/postgresql/lock && whoami; echo $USER $SHELL; getent passwd agent | cut -d: -f7; getent hosts "$(uname -n)" | grep -o localhost; sh -lc "echo \\$PATH"';
  const { stdout } = await run(script, { PATH: "/tools:/usr/bin:/bin", SHELL: "/usr/sbin/nologin" });
  expect(stdout.trim().split("\n")).toEqual(["agent", "agent /bin/bash", "/bin/bash", "localhost", "/tools:/usr/bin:/bin"]);
});

test("the error for a hidden program names the setting that shows it", async () => {
  const command = join(await temporaryFolder(), "program");
  await writeFile(command, "#!/bin/sh\n", { mode: 0o755 });
  const { sandbox, workspace, run } = await testSandbox();
  await expect(startProgram({ runtime: "acp", command }, sandbox, workspace, {})).rejects.toThrow("SANDBOX_READ");
  const error = await sandbox.start({ command, args: [], cwd: workspace, env: {}, shell: false }).catch((thrown: unknown) => thrown);
  expect(mcpFailureOf({ name: "docs", command, args: [], env: [] }, error).reason).toContain("SANDBOX_READ");
  const ofWrapper = await run(`exec ${command}`);
  expect(explainExit(ofWrapper, testIsolation())).toContain("SANDBOX_READ");
  expect(explainExit(ofWrapper, undefined)).toBe("exited with code 127.");
});
