import { expect, test, vi } from "vitest";
import { noLeader, notLeader, outcomeUnknown, shuttingDown } from "../errors.ts";
import { LeaderForwarder } from "./leader-forwarder.ts";

/** Forwards a write to a leader that first answers with these errors, each after this time. */
function forward(errors: Error[], answerMs = 0): Promise<unknown> {
  let now = 0;
  vi.spyOn(performance, "now").mockImplementation(() => now);
  const call = async () => {
    now += answerMs;
    if (errors.length > 0) throw errors.shift();
    return "done";
  };
  const forwarder = new LeaderForwarder({ isLeader: false, leaderAddress: "leader:1", failure: null }, { call });
  return forwarder.call("kv/set", { forward: true }, call, String);
}

test("a call outlasts a handover of leadership, but is not repeated for long or after an unknown outcome", async () => {
  expect(await forward([noLeader(), notLeader("other:1"), shuttingDown()])).toBe("done");
  await expect(forward([notLeader("other:1")], 1000)).rejects.toMatchObject({ code: "NO_LEADER" });
  await expect(forward([outcomeUnknown()])).rejects.toMatchObject({ code: "PROPOSAL_TIMEOUT" });
});
