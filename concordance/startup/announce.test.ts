import { expect, onTestFinished, test } from "vitest";
import type { LeaderLink } from "../api/leader-link.ts";
import type { ConcordanceNode } from "../node/node.ts";
import type { Logger } from "../observability/logger.ts";
import type { MembershipChange } from "../raft/input.ts";
import { announce } from "./announce.ts";

const ADDRESS = "127.0.0.1:4102";

test("a running member corrects its address when an operator has given it that of another member", async () => {
  const changes: MembershipChange[] = [];
  const { promise: corrected, resolve } = Promise.withResolvers<void>();
  const members = [
    { id: "n1", address: "127.0.0.1:4101" },
    { id: "n2", address: ADDRESS },
  ];
  const node = {
    id: "n2",
    isLeader: true,
    problem: null,
    hasBeenMember: true,
    // It hears its leader all the time.
    status: { leader: "n2", members },
    changeMembership: async (change: MembershipChange) => {
      changes.push(change);
      members[1] = { id: "n2", address: ADDRESS };
      resolve();
    },
  } as unknown as ConcordanceNode;
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const done = announce({
    node,
    peers: { foundAt: () => undefined },
    address: ADDRESS,
    join: null,
    learner: false,
    link: {} as LeaderLink,
    logger: {} as Logger,
    stopped: stop.signal,
  });
  members[1] = { id: "n2", address: "127.0.0.1:4101" };
  await corrected;
  stop.abort();
  await done;
  expect(changes).toEqual([{ kind: "add", id: "n2", address: ADDRESS, as: "voter" }]);
});
