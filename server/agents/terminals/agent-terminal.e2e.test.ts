import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { NO_LAUNCH_SETTINGS } from "../runtime/agent-runtime.ts";
import { startAgentTerminal } from "./agent-terminal.ts";

test("the screen of an agent's terminal shows no token of its sign-in", async () => {
  const [home, folder, workspace] = [await temporaryFolder(), await temporaryFolder(), await temporaryFolder()];
  await writeFile(join(folder, "token"), "confidential");
  const signIns = [{ path: "token", source: { folder, path: "token" }, isOwn: true }];
  let screen = "";
  const terminal = await startAgentTerminal(
    { program: "claude" },
    {
      entry: { runtime: "acp", command: "sh", args: ["-c", `echo "Found $(cat ${home}/token) here"`] },
      workspace,
      launchSettings: { ...NO_LAUNCH_SETTINGS, home: { path: home, mounts: [], signIns } },
      warn: () => undefined,
      report: () => undefined,
    },
    {
      env: {},
      columns: 80,
      rows: 24,
      async onUpdate({ data }) {
        screen += data;
      },
    },
  );
  await terminal.exited;
  expect(screen).toContain("Found [redacted] here");
});
