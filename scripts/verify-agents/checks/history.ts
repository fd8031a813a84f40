import assert from "node:assert/strict";
import type { TurnUsage } from "../../../clients/typescript/src/index.ts";
import { assistant, claudeLog, LOGIN_FIX, user } from "../../../server/features/import-export/testing/agent-logs.ts";
import { wasSent } from "../rig/scripted-session.ts";
import type { Checks } from "./check.ts";

/** Checks of what an agent knows and costs after a restart, a rewind or a fork. */
export const HISTORY_CHECKS: Checks = {
  async "a restarted agent remembers"(session, rig) {
    await session.run([], { text: "Remember MANGO" });
    await rig.restart("SIGTERM");
    assert(wasSent(await session.run(), "MANGO"), "The conversation is lost.");
  },

  async "a restarted agent is charged one turn"(session, rig) {
    await session.run();
    const before = chargeOf((await session.run()).end.usage);
    await rig.restart("SIGTERM");
    const after = chargeOf((await session.run()).end.usage);
    assert(after === before, `The same turn counts ${before} before the restart, and ${after} after it.`);
  },

  async "rewind removes words and files"(session, { client }) {
    await session.run([], { text: "Remember MANGO" });
    const { end } = await session.run([{ run: "touch rewound" }, { say: "LYCHEE" }]);
    assert(session.has("rewound"), "The command did not run.");
    await client.rewindSession({ sessionId: session.id, turnId: end.turnId });
    const turn = await session.run();
    assert(wasSent(turn, "MANGO"), "The earlier turn is lost.");
    assert(!wasSent(turn, "LYCHEE"), "The model still receives the rewound turn.");
    assert(!session.has("rewound"), "The file of the rewound turn remains.");
  },

  async "a fork knows conversation and files"(session, rig) {
    await session.run([{ run: "echo one > inherited.txt" }], { text: "Remember MANGO" });
    const fork = await rig.fork(session);
    assert(wasSent(await fork.run(), "MANGO"), "The fork lacks the conversation.");
    assert(fork.has("inherited.txt"), "The fork lacks the file.");
  },

  async "a long imported session continues"(_session, rig) {
    const start = [user("Remember MANGO"), user("We chose LYCHEE", { isCompactSummary: true })];
    const middle = Array.from({ length: 300 }, () => [user("More"), assistant("Some words. ".repeat(200))]).flat();
    const turn = await (await rig.import(claudeLog([...start, ...middle, ...LOGIN_FIX]))).run();
    for (const text of ["MANGO", "LYCHEE", "Edit src/auth/cookie.ts", "1 failing"])
      assert(wasSent(turn, text), `The model lacks "${text}".`);
  },
};

export function chargeOf({ inputTokens, outputTokens, cost }: TurnUsage): string {
  return `${inputTokens + outputTokens} tokens and a cost of ${Number(cost?.amount ?? 0).toFixed(6)}`;
}
