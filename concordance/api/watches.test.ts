import { expect, onTestFinished, test } from "vitest";
import { noLeader, storageFailed } from "../errors.ts";
import { KvMachine } from "../store/kv-machine.ts";
import type { Subscriber } from "../watch/subscription.ts";
import { WatchHub } from "../watch/watch-hub.ts";
import { Watches } from "./watches.ts";

const OPEN = new AbortController().signal;

/** A node whose state is behind the cluster until the test replicates the missing changes. */
function follower({ isReadable = true } = {}) {
  const machine = new KvMachine({ bounds: { changes: 100, valueLength: 1e9 } });
  const hub = new WatchHub(() => machine, "c");
  onTestFinished(() => hub.close());
  const reads: PromiseWithResolvers<void>[] = [];
  let asked = Promise.withResolvers<void>();
  const confirmRead = () => {
    const read = Promise.withResolvers<void>();
    reads.push(read);
    asked.resolve();
    return read.promise;
  };
  return {
    hub,
    watches: new Watches({ machine, cluster: "c", isReadable, startedAt: performance.now(), confirmRead }, hub),
    /** Resolves with the next read that the node has to confirm. */
    read: async () => {
      while (reads.length === 0) await asked.promise;
      asked = Promise.withResolvers();
      return reads.shift() as PromiseWithResolvers<void>;
    },
    replicate: (key: string) => {
      hub.publish(machine.apply({ at: 0, actor: "a", operations: [{ op: "set", namespace: "n", key, value: "1" }] }).changes);
    },
  };
}

function subscriber(): Subscriber & { readonly frames: string[]; readonly received: Promise<void> } {
  const frames: string[] = [];
  const received = Promise.withResolvers<void>();
  const send = (frame: string | Buffer) => {
    frames.push(frame.toString());
    received.resolve();
  };
  return { unsent: 0, frames, received: received.promise, send, disconnect: () => undefined };
}

const poll = { namespace: "n", limit: 10, waitMs: 0 };

test("a poll with a revision of another node waits until this node has reached it", async () => {
  const { watches, read, replicate } = follower();
  const page = watches.changes({ ...poll, since: 1 }, OPEN);
  const confirmed = await read();
  replicate("known");
  replicate("new");
  confirmed.resolve();
  expect(await page).toMatchObject({ revision: 2, changes: [{ key: "new" }] });
});

test("a subscription with a revision of another node begins when this node has reached it", async () => {
  const { watches, read, replicate } = follower();
  const client = subscriber();
  const subscribed = watches.subscribe({ namespace: "n", sinceRevision: 1 }, client);
  const confirmed = await read();
  replicate("known");
  confirmed.resolve();
  expect(await subscribed).toEqual({ revision: 1, clusterId: "c" });
  replicate("new");
  await client.received;
  expect(client.frames).toEqual([expect.stringContaining('"key":"new"')]);
});

test("a node that is not readable yet does not send old changes to a new subscription", async () => {
  const { watches, read, replicate } = follower({ isReadable: false });
  const subscribed = watches.subscribe({ namespace: "n" }, subscriber());
  const confirmed = await read();
  replicate("old");
  confirmed.resolve();
  expect(await subscribed).toEqual({ revision: 1, clusterId: "c" });
});

test("a revision that no node has reached belongs to another store", async () => {
  const { watches, read } = follower();
  const calls = [watches.changes({ ...poll, since: 9 }, OPEN), watches.subscribe({ namespace: "n", sinceRevision: 9 }, subscriber())];
  const ended = Promise.allSettled(calls);
  for (const _ of calls) (await read()).resolve();
  const compacted = { status: "rejected", reason: expect.objectContaining({ code: "COMPACTED" }) };
  expect(await ended).toEqual([compacted, compacted]);
});

test("an election prolongs the wait, and a failure of the node ends it", async () => {
  const { watches, read, replicate } = follower();
  const page = watches.changes({ ...poll, since: 1 }, OPEN);
  (await read()).reject(noLeader());
  const confirmed = await read();
  replicate("known");
  confirmed.resolve();
  expect(await page).toEqual({ revision: 1, changes: [], clusterId: "c" });
  const failed = expect(watches.changes({ ...poll, since: 2 }, OPEN)).rejects.toMatchObject({ code: "STORAGE_FAILED" });
  (await read()).reject(storageFailed());
  await failed;
});

test("a subscription that waits does not outlive the calls after it or its connection", async () => {
  const { watches, hub, read, replicate } = follower();
  const [one, two] = [subscriber(), subscriber()];
  const subscribed = [one, two].map((client) => watches.subscribe({ namespace: "n", sinceRevision: 1 }, client));
  const unsubscribed = watches.unsubscribe({ namespace: "n" }, one);
  hub.removeSubscriber(two);
  const reads = [await read(), await read()];
  replicate("known");
  for (const { resolve } of reads) resolve();
  await Promise.all(subscribed);
  expect(await unsubscribed).toEqual({ unsubscribed: true });
  expect(hub.subscriptions).toBe(0);
});
