import { expect, test } from "vitest";
import { scriptedSettings } from "../../agents/testing/scripted-agents.ts";
import { openTestSessions } from "../testing/test-sessions.ts";

test("a start that was abandoned while its workspace was prepared starts no agent, and does not affect the next one", async () => {
  const { session, agents, launchSettings, accept } = await openTestSessions();
  const [slow, preparing] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  let starts = 0;
  launchSettings.add(async () => {
    starts++;
    preparing.resolve();
    if (starts === 1) await slow.promise;
    return {};
  });
  (await accept()).begin();
  await preparing.promise;
  await session.turn.stop("ada");
  await session.agent.activate();
  slow.resolve();
  // The first start continues after its launch settings, and first stores the versions of the files.
  await new Promise(setImmediate);
  await session.workspace.filesPlaced("");
  await new Promise(setImmediate);
  agents.context?.settingsChanged(scriptedSettings("plan"));
  expect([starts, agents.started, session.settings?.modes?.currentModeId]).toEqual([2, 1, "plan"]);
});
