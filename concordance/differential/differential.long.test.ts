import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect } from "vitest";
import { freePort } from "../../scripts/test/free-port.ts";
import { has, testWith } from "../../scripts/test/needs.ts";
import { useSample } from "../../scripts/test/sample.ts";
import { Cluster } from "../testing/cluster.ts";
import { ConcordanceDriver, restTransport, streamTransport, type Transport } from "./concordance-driver.ts";
import { Etcd, EtcdDriver } from "./etcd-driver.ts";
import { FEWEST_STEPS, type Step, sequence } from "./sequence.ts";
import type { Outcome } from "./store-driver.ts";
import { runSequence } from "./store-driver.ts";

/*
 * Runs the same sequences on Concordance and on a real etcd and compares everything that both guarantee: values, existing
 * entries, the success of conditional writes and batches, the number of deleted entries, order and pages of lists, the sequence
 * of revisions, and the changes received by watchers. The tests at the end cover the intended differences.
 */

const sample = useSample();
const SEQUENCES = sample.size(12, 200, "SEQUENCES");
/** Each sequence makes about 120 calls, one after the other. */
const TIMEOUT_MS = 600_000;

/** Long timeouts, so that a slow machine causes no elections. */
const PATIENT = ["--election-ms", "2000", "--heartbeat-ms", "100"];

const withEtcd = testWith("etcd");

let folder: string;
let etcd: Etcd;
let alone: Cluster;
let three: Cluster;
let stream: Transport & { end(): void };

beforeAll(async () => {
  if (!has("etcd")) return;
  folder = await mkdtemp(join(tmpdir(), "concordance-differential-"));
  etcd = await Etcd.start(join(folder, "etcd"), [await freePort(), await freePort()]);
  alone = await Cluster.start({ folder: join(folder, "alone"), nodes: 1 });
  three = await Cluster.start({ folder: join(folder, "three"), nodes: 3, args: PATIENT });
  const leader = await three.leader();
  const follower = three.nodes.find((node) => node !== leader) ?? leader;
  stream = await streamTransport(follower.address);
});

afterAll(async () => {
  if (!has("etcd")) return;
  stream?.end();
  await Promise.all([etcd?.end(), alone?.end(), three?.end()]);
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
});

let roots = 0;

/** Returns a new namespace that is not a prefix of any other. */
function newRoot(): string {
  roots += 1;
  return `diff/${String(roots).padStart(8, "0")}`;
}

/** Runs a sequence on etcd and on Concordance through some transports. */
async function outcomes(steps: readonly Step[], roads: readonly Transport[]): Promise<[theirs: Outcome, ...ours: Outcome[]]> {
  const root = newRoot();
  const theirs = EtcdDriver.begin(etcd, root).then((side) => runSequence(side, steps));
  const ours = roads.map((road) => ConcordanceDriver.begin(road, root).then((side) => runSequence(side, steps)));
  return await Promise.all([theirs, ...ours]);
}

const oneNode = () => restTransport(alone.nodes[0]?.address ?? "");

withEtcd(
  `${SEQUENCES} sequences have equal results on etcd, on one node over REST, and on a follower of three over /stream`,
  { timeout: TIMEOUT_MS },
  async () => {
    let [steps, conflicts, events] = [0, 0, 0];
    const property = fc.property(sequence, async (given: Step[]) => {
      const [theirs, one, many] = await outcomes(given, [oneNode(), stream]);
      expect(one).toEqual(theirs);
      expect(many).toEqual(theirs);
      steps += given.length;
      conflicts += theirs.answers.filter(({ kind }) => kind === "conflict").length;
      events += theirs.watched.length;
    });
    await fc.assert(property, { seed: sample.seed, numRuns: SEQUENCES });
    expect(steps).toBeGreaterThanOrEqual(SEQUENCES * FEWEST_STEPS);
    expect(conflicts).toBeGreaterThan(SEQUENCES);
    expect(events).toBeGreaterThan(SEQUENCES * 5);
  },
);

/** Transports that simulate a defect of Concordance. */
const DEFECTS: Readonly<Record<string, (road: Transport) => Transport>> = {
  "does not look at cas": (road) => ({ ...road, call: (method, { cas: _, ...params }: { cas?: number }) => road.call(method, params) }),
  "lists more than was asked for": (road) => ({
    ...road,
    call: (method, params) => road.call(method, method === "kv/list" ? { ...params, prefix: "" } : params),
  }),
  "tells watchers of no deletion": (road) => ({
    ...road,
    watch: (namespace, since, onChange) => road.watch(namespace, since, (change) => change.op === "set" && onChange(change)),
  }),
  "resumes one revision too late": (road) => ({
    ...road,
    watch: async (namespace, since, onChange) => await road.watch(namespace, Math.min(since + 1, await road.revision()), onChange),
  }),
};

withEtcd.for(Object.keys(DEFECTS))("detects a store that %s", async (defect) => {
  const broken = DEFECTS[defect]?.(oneNode()) ?? oneNode();
  const property = fc.property(sequence, async (given: Step[]) => {
    const [theirs, ours] = await outcomes(given, [broken]);
    expect(ours).toEqual(theirs);
  });
  await expect(fc.assert(property, { seed: 1, numRuns: 20, endOnFailure: true })).rejects.toThrow("Property failed");
});

withEtcd("by design: versions continue after a deletion, those of etcd restart at 1", async () => {
  const root = newRoot();
  const key = Buffer.from(`${root}\0k`).toString("base64");
  const versions: number[][] = [[], []];
  for (const value of ["MQ==", "Mg=="]) {
    await etcd.call("/v3/kv/put", { key, value });
    const { kvs } = await etcd.call<{ kvs: { version: string }[] }>("/v3/kv/range", { key });
    versions[0]?.push(Number(kvs[0]?.version));
    await etcd.call("/v3/kv/deleterange", { key });
    versions[1]?.push(await resultOf<number>("kv/set", { namespace: root, key: "k", value }, "version"));
    await resultOf("kv/delete", { namespace: root, key: "k" }, "version");
  }
  expect(versions).toEqual([
    [1, 1],
    [1, 3],
  ]);
});

withEtcd("by design: a batch may write a key twice, a transaction of etcd may not", async () => {
  const root = newRoot();
  const key = Buffer.from(`${root}\0k`).toString("base64");
  const put = { request_put: { key, value: "MQ==" } };
  await expect(etcd.call("/v3/kv/txn", { success: [put, put] })).rejects.toThrow("duplicate key");
  const set = { op: "set", namespace: root, key: "k", value: 1 };
  const results = await resultOf<{ version: number }[]>(
    "kv/batch",
    { operations: [set, { op: "delete", namespace: root, key: "k" }, set] },
    "results",
  );
  expect(results.map(({ version }) => version)).toEqual([1, 2, 3]);
});

async function resultOf<Value>(method: string, params: object, member: string): Promise<Value> {
  const answer = await oneNode().call<Record<string, Value>>(method, params);
  if ("code" in answer) throw new Error(answer.code);
  return answer.result[member] as Value;
}
