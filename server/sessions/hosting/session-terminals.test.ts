import { expect, onTestFinished, test, vi } from "vitest";
import type { Isolation } from "../../agents/process/isolation.ts";
import { NoSandbox } from "../../agents/process/no-sandbox.ts";
import { NO_LAUNCH_SETTINGS } from "../../agents/runtime/agent-runtime.ts";
import { createSandbox } from "../../agents/sandbox/create-sandbox.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { SessionTerminals } from "./session-terminals.ts";

vi.mock("../../agents/sandbox/create-sandbox.ts");

test("a process shows a host that was rejected before its terminal had opened", async () => {
  const notice = { code: "HOST_NOT_PERMITTED", host: "packages.invalid:443", title: "Rejected" };
  vi.mocked(createSandbox).mockImplementation(({ report }) => {
    report({ type: "agent.notice", severity: "warning", ...notice });
    return new NoSandbox();
  });
  const exited = Promise.withResolvers();
  const terminals = new SessionTerminals("session", {
    send(message) {
      if (message.type === "processes" && message.items[0]?.exitCode !== undefined) exited.resolve(message.items);
    },
    drained: async () => undefined,
  });
  onTestFinished(() => terminals.end());
  await terminals.start({
    tenantId: "main",
    process: { id: "process", command: "true", createdBy: "ada", createdAt: 1 },
    entry: { runtime: "acp", command: "true" },
    workspace: await temporaryFolder(),
    provisions: NO_LAUNCH_SETTINGS,
    columns: 80,
    rows: 24,
  });
  expect(await exited.promise).toMatchObject([{ exitCode: 0, notices: [notice] }]);
});

test("a terminal that needs a sandbox does not join those that have none", async () => {
  vi.mocked(createSandbox).mockImplementation(() => new NoSandbox());
  const terminals = new SessionTerminals("session", { send: () => undefined, drained: async () => undefined });
  onTestFinished(() => terminals.end());
  const workspace = await temporaryFolder();
  const start = (id: string, isolation?: Isolation) =>
    terminals.start({
      ...{ tenantId: "main", workspace, columns: 80, rows: 24 },
      process: { id, command: "sleep 600", createdBy: "ada", createdAt: 1 },
      entry: { runtime: "acp", command: "true" },
      provisions: { ...NO_LAUNCH_SETTINGS, isolation },
    });
  await start("first");
  await expect(start("second", { launcher: { kind: "bubblewrap" } } as Isolation)).rejects.toThrow("Close them first");
  expect(terminals.summary.items).toMatchObject([{ id: "first" }]);
});

test.each([
  ["nothing", "true; MARK", false],
  ["a silent command", "MARK; sleep 600", true],
  ["a command in the background", "env -i sleep 600 & MARK", true],
  ["a detached command", "(sh -c 'MARK; sleep 600; true' &)", true],
  ["a command in the place of the shell", `exec sh -c 'MARK; exec sleep 600'`, true],
  ["a builtin", "MARK; read -t 600", true],
])("a shell that runs %s (%s) has a job: %s", async (_case, line, hasJob) => {
  vi.mocked(createSandbox).mockImplementation(() => new NoSandbox());
  let screen = "";
  const terminals = new SessionTerminals("session", {
    send(message) {
      if (message.type === "screen") screen += message.update.data;
    },
    drained: async () => undefined,
  });
  onTestFinished(() => terminals.end());
  const workspace = await temporaryFolder();
  await terminals.start({
    tenantId: "main",
    process: { id: "process", createdBy: "ada", createdAt: 1 },
    entry: { runtime: "acp", command: "true" },
    workspace,
    provisions: { ...NO_LAUNCH_SETTINGS, environment: { SHELL: "/bin/bash", HOME: workspace, PS1: "$ " } },
    columns: 80,
    rows: 24,
  });
  terminals.write("process", `${line.replace("MARK", "echo $((6 * 7))ready")}\r`);
  await expect.poll(() => screen).toContain("42ready");
  if (hasJob) expect(await terminals.hasJob()).toBe(true);
  else await expect.poll(() => terminals.hasJob()).toBe(false);
});
