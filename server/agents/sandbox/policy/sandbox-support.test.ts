import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readConfig } from "../../../core/config/environment.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { explainBubblewrap, FAILURES } from "./explanations.ts";
import { testSandboxSupport } from "./sandbox-support.ts";

const AUTO = readConfig({ SANDBOX: "auto" }).sandbox;

test.each([
  ["setting up uid map: Permission denied", false, "appArmor"],
  ["setting up uid map: Operation not permitted", true, "root"],
  ["loopback: Failed RTM_NEWADDR: Operation not permitted", false, "appArmor"],
  ["Failed to make / slave: Permission denied", true, "appArmor"],
  ["Can't mount proc on /newroot/proc: Operation not permitted", true, "proc"],
  ["No permissions to create new namespace, likely because", true, "seccomp"],
  ["No permissions to create a new namespace, likely because", false, "namespaces"],
  ["No permissions to creating new namespace, likely because", false, "namespaces"],
  ["Creating new namespace failed: Operation not permitted", true, "seccomp"],
  ["Creating new namespace failed: No space left on device", true, "namespaces"],
  ["pivot_root: Operation not permitted", true, "seccomp"],
  ["Unknown option --size", false, "old"],
  ["setuid use of bubblewrap is not supported", false, "setuid"],
  ["execvp node: No such file or directory", true, "bubblewrap"],
] as const)("the message %j, with a seccomp filter: %s, has the cause %s", (message, hasSeccomp, cause) => {
  expect(explainBubblewrap(`bwrap: ${message}`, hasSeccomp)).toBe(FAILURES[cause]);
});

test.each(["darwin", "win32"])("there is no bubblewrap on %s", async (platform) => {
  expect(await testSandboxSupport(AUTO, { platform, env: process.env })).toMatchObject({ launcher: null, failure: FAILURES.platform });
});

test("bubblewrap is missing, fails, or exits without starting a sandbox", async () => {
  const PATH = await temporaryFolder();
  const failure = async () => (await testSandboxSupport(AUTO, { platform: "linux", env: { PATH } })).failure;
  expect(await failure()).toMatchObject(FAILURES.missing);
  await writeFile(join(PATH, "bwrap"), '#!/bin/sh\necho "bwrap: Unknown option --size" >&2\nexit 1\n', { mode: 0o755 });
  expect(await failure()).toEqual({ ...FAILURES.old, detail: "bwrap: Unknown option --size" });
  await writeFile(join(PATH, "bwrap"), "#!/bin/sh\n");
  expect(await failure()).toMatchObject(FAILURES.bubblewrap);
});

test("a failing SANDBOX_COMMAND is reported with its own message", async () => {
  const { sandbox } = readConfig({ SANDBOX: "auto", SANDBOX_COMMAND: "sh -c 'echo no such image >&2' {runner} {workspace} {home}" });
  expect((await testSandboxSupport(sandbox)).failure).toEqual({ ...FAILURES.command, detail: "no such image" });
});
