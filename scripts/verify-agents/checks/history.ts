import assert from "node:assert/strict";
import type { TurnUsage } from "../../../clients/typescript/src/index.ts";
import { assistant, claudeLog, LOGIN_FIX, user } from "../../../server/features/import-export/testing/agent-logs.ts";
import { SECOND_AGENT } from "../rig/rig.ts";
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

  async "a new conversation has only its summary"(session, rig) {
    await session.run([{ run: "touch kept" }], { text: "Remember MANGO" });
    const { end } = await session.run();
    const { body: draft } = await rig.rest.sessionConversations.summarize({ sessionId: session.id });
    assert(draft.summary !== undefined && draft.problem === undefined, `The draft has failed: ${draft.problem?.message}`);
    await rig.client.startConversation({ sessionId: session.id, summary: "We chose LYCHEE" });
    const first = await session.run([], { text: "Remember PAPAYA" });
    assert(!wasSent(first, "MANGO"), "The model still receives the earlier conversation.");
    assert(wasSent(first, "LYCHEE") && session.has("kept"), "The summary or the file is missing.");
    await rig.restart("SIGTERM");
    const restarted = await session.run();
    assert(!wasSent(restarted, "MANGO"), "A restart brings the earlier conversation back.");
    assert(wasSent(restarted, "LYCHEE") && wasSent(restarted, "PAPAYA"), "A restart loses the new conversation.");
    await rig.client.rewindSession({ sessionId: session.id, turnId: end.turnId });
    const rewound = await session.run();
    assert(wasSent(rewound, "MANGO"), "A rewind does not bring the earlier conversation back.");
    assert(!wasSent(rewound, "LYCHEE") && !wasSent(rewound, "PAPAYA"), "The model still receives the rewound conversation.");
  },

  async "another agent takes over the files"(session, rig) {
    await session.run([{ run: "echo LYCHEE > kept" }], { text: "Remember MANGO" });
    const sessionId = session.id;
    const terminal = await rig.rest.sessionProcesses.create({ sessionId, body: {} });
    await rig.client.startConversation({ sessionId, agentType: SECOND_AGENT });
    await rig.restart("SIGKILL");
    const turn = await session.run([{ run: "cat kept" }]);
    assert(wasSent(turn, "LYCHEE") && !wasSent(turn, "MANGO"), "The second agent lacks the file, or has the conversation.");
    assert(
      turn.events.some((event) => event.type === "context.restored" && event.isIntended),
      "The empty context is not reported.",
    );
    await rig.client.startConversation({ sessionId, agentType: rig.agent });
    assert(!wasSent(await session.run(), "MANGO"), "The first agent has reopened its conversation.");
    const [kept] = (await rig.rest.sessionProcesses.list({ sessionId })).body.items;
    assert(kept?.id === terminal.body.id && kept.exitCode === undefined, "The terminal has ended.");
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
