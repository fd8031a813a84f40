import { expect, test, vi } from "vitest";
import { LIMITS } from "../../generated/concordance/limits.ts";
import { ConcordanceError } from "../errors.ts";
import type { ConcordanceNode } from "../node/node.ts";
import { KvMachine } from "../store/kv-machine.ts";
import { Entries } from "./entries.ts";
import type { LeaderForwarder } from "./leader-forwarder.ts";

const NAMESPACE = "t";
const BOUNDS = { changes: LIMITS.changeLogChanges, valueLength: LIMITS.changeLogValueBytes };

/** A stub node that only has state, with an entry that has expired by the clock but not in the log. */
function withOverdue() {
  const machine = new KvMachine({ bounds: BOUNDS });
  const expiresAt = Date.now() - 10;
  let changed = Promise.withResolvers<void>();
  const node = {
    machine,
    nowForReaders: Date.now(),
    isReadable: true,
    startedAt: performance.now(),
    leads: true,
    leaderAddress: null,
    confirmRead: async () => undefined,
    stateChanged: () => changed.promise,
  };
  const apply = (at: number, value: string | null) => {
    const operations = value === null ? [] : [{ op: "set" as const, namespace: NAMESPACE, key: "k", value }];
    machine.apply({ at, actor: "test", operations });
    changed.resolve();
    changed = Promise.withResolvers();
  };
  machine.apply({
    at: expiresAt - 10,
    actor: "test",
    operations: [{ op: "set", namespace: NAMESPACE, key: "k", value: '"old"', expiresAt }],
  });
  return { node, entries: new Entries(node as unknown as ConcordanceNode, null as unknown as LeaderForwarder), expiresAt, apply };
}

const linearizable = { consistency: "linearizable", forward: true } as const;
const reads = (entries: Entries, read: { consistency: "linearizable" | "local"; forward: boolean }) => [
  entries.get({ namespace: NAMESPACE, key: "k", ...read }).then(
    ({ value }) => value,
    ({ code }: { code: string }) => code,
  ),
  entries.mget({ keys: [{ namespace: NAMESPACE, key: "k" }], ...read }).then(({ items }) => items[0]?.value ?? "NOT_FOUND"),
  entries.list({ namespace: NAMESPACE, prefix: "", limit: 10, ...read }).then(({ items }) => items[0]?.value ?? "NOT_FOUND"),
];

test("a linearizable read of an expired entry waits until the log has its expiry", async () => {
  const { entries, expiresAt, apply } = withOverdue();
  let answered = 0;
  const answers = reads(entries, linearizable).map((read) => read.finally(() => (answered += 1)));
  await new Promise((resolve) => setTimeout(resolve, 20));
  expect(answered).toBe(0);
  apply(expiresAt, null);
  expect(await Promise.all(answers)).toEqual(["NOT_FOUND", "NOT_FOUND", "NOT_FOUND"]);
});

test("a linearizable read sees a write that replaced the expired entry in the meantime", async () => {
  const { entries, expiresAt, apply } = withOverdue();
  const answers = reads(entries, linearizable);
  await new Promise((resolve) => setTimeout(resolve, 5));
  apply(expiresAt - 1, '"new"');
  expect(await Promise.all(answers)).toEqual(['"new"', '"new"', '"new"']);
});

test("a local read does not wait and omits the expired entry", async () => {
  const { entries } = withOverdue();
  expect(await Promise.all(reads(entries, { consistency: "local", forward: true }))).toEqual(["NOT_FOUND", "NOT_FOUND", "NOT_FOUND"]);
});

test("a local read on a node that is not readable yet waits for a confirmed state", async () => {
  const { node, entries, expiresAt, apply } = withOverdue();
  const confirmed = Promise.withResolvers<undefined>();
  node.isReadable = false;
  node.confirmRead = () => confirmed.promise;
  const answers = reads(entries, { consistency: "local", forward: true });
  apply(expiresAt - 1, '"new"');
  confirmed.resolve(undefined);
  expect(await Promise.all(answers)).toEqual(['"new"', '"new"', '"new"']);
});

test("a node that is not readable waits for an election only shortly after its start", async () => {
  const { node, entries } = withOverdue();
  const read = () => entries.get({ namespace: NAMESPACE, key: "k", consistency: "local", forward: true });
  const noLeader = new ConcordanceError("NO_LEADER", "There is no leader.");
  node.isReadable = false;
  node.confirmRead = vi.fn(async () => undefined).mockRejectedValueOnce(noLeader);
  await expect(read()).rejects.toMatchObject({ code: "NOT_FOUND" });
  node.startedAt -= LIMITS.proposalTimeout;
  node.confirmRead = vi.fn(async () => undefined).mockRejectedValueOnce(noLeader);
  await expect(read()).rejects.toBe(noLeader);
});
