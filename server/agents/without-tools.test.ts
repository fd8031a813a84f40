import { expect, test, vi } from "vitest";
import { stub } from "../core/request/testing/access-checks.ts";
import { TerminalRequests } from "./acp/requests/terminal-requests.ts";
import { NO_LAUNCH_SETTINGS } from "./runtime/agent-runtime.ts";
import { withoutTools } from "./without-tools.ts";

test("the gateway runs no command for an agent without tools", async () => {
  const { launchSettings } = await withoutTools({ entry: { runtime: "acp", command: "opencode" }, launchSettings: NO_LAUNCH_SETTINGS });
  const create = vi.fn();
  const terminals = new TerminalRequests("/missing", stub({ create }), {}, launchSettings.rejectsCommands);
  await expect(terminals.create({ sessionId: "s", command: "true" })).rejects.toThrow("terminal/create");
  expect(create).not.toHaveBeenCalled();
});
