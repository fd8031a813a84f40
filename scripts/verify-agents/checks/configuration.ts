import assert from "node:assert/strict";
import { ConfigClient } from "../../../clients/typescript/src/index.ts";
import { wasSent } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

const READ = { run: 'curl -s "$DIMINUENDO_CONFIG_URL"', leavesSandbox: true };

export const CONFIGURATION_CHECKS: Checks = {
  async "reads the current configuration of its session, also after a restart"(session, rig) {
    const set = (sessionId: string, value: string) => {
      const config = new ConfigClient({ url: rig.gateway.url });
      return config.set({ scope: "session", sessionId, key: "ticket", value }).finally(() => config.close());
    };
    await set(session.id, "first-ticket");
    await set((await rig.createSession()).id, "foreign-ticket");
    assert(wasSent(await session.run([READ]), "first-ticket"), "The model did not receive the value.");
    await rig.restart("SIGKILL");
    await set(session.id, "second-ticket");
    const turn = await session.run([READ]);
    assert(wasSent(turn, "second-ticket"), "The model did not receive the changed value.");
    assert(!wasSent(turn, "foreign-ticket"), "The model received a value of another session.");
  },
};
