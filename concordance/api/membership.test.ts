import { expect, test } from "vitest";
import { Membership } from "./membership.ts";

const [OLD, WRONG] = ["127.0.0.1:7001", "127.0.0.1:7002"];

/** Gives n2 an address at which nobody responds, before n2 has acknowledged an entry. @param atOld the status at its current address */
function joinAtNewLeader(atOld: object | null) {
  const member = { id: "n2", address: OLD, role: "voter", matchIndex: 0, lastContactMs: 5 };
  const node = {
    cluster: "ours",
    problem: null,
    machine: { revision: 1 },
    status: { members: [member] },
    changeMembership: async ({ address }: { address: string }) => void Object.assign(member, { address }),
  };
  const forwarder = { call: (_method: string, _params: object, here: () => unknown) => here() };
  const link = { call: async (address: string) => (address === OLD && atOld) || Promise.reject(new Error("unreachable")) };
  const membership = new Membership(node as never, forwarder as never, link, null);
  return membership.join({ nodeId: "n2", address: WRONG, learner: false, forward: true });
}

test("a leader that was just elected rejects a wrong address for a running member", async () => {
  await expect(joinAtNewLeader({ nodeId: "n2", clusterId: "ours" })).rejects.toThrow("no node responds there");
});

test.each([
  ["nobody", null],
  ["another member", { nodeId: "n3", clusterId: "ours" }],
  ["a node of another cluster", { nodeId: "n2", clusterId: "theirs" }],
])("a member is given an address in advance if %s responds at its current one", async (_, atOld) => {
  expect((await joinAtNewLeader(atOld)).members).toMatchObject([{ address: WRONG }]);
});
