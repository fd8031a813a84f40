import { expect, onTestFinished, test, vi } from "vitest";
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
