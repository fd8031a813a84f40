import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import type { SourceReference } from "../../../generated/gateway/types.ts";
import { startS3Server } from "../../../server/files/uploads/testing/s3-server.ts";
import { queryOnce } from "../../cluster/postgres.ts";
import { GatewayClient } from "../gateway-client.ts";
import { CHECKOUT } from "../gateway-process.ts";
import { type Figure, notMeasured, percentile, progress, report } from "../result.ts";
import { type MeasuredGateway, SHELL_AGENT, withGateway } from "../whole/gateway.ts";
import { generateRepository, registerRepository } from "../whole/repository.ts";
import { costBetween, settle, usageOf } from "../whole/usage.ts";
import { type Stage, withPostgres } from "../with-cluster.ts";

/* Measures turns that change 5 of 5,000 files, in a cluster with a bucket and in one with `FILES_DIR`. */

const FILES = 5000;
/** Longer than the wait for the second look after a turn, in ms. */
const PATIENCE = { idleMs: 700, maxMs: 1200 };
const IDLE_MS = 3000;
const [SLOW, INSTANT] = ["pieces=100 edit=5", "edit=5"];
/** Each round has some turns back to back. */
const LOADS = [
  { name: "turn of 2 s", text: SLOW, rounds: 2, turns: 1 },
  { name: "turns of 2 s, back to back", text: SLOW, rounds: 1, turns: 3 },
  { name: "instant turn", text: INSTANT, rounds: 3, turns: 1 },
  { name: "instant turns, back to back", text: INSTANT, rounds: 1, turns: 10 },
];

/** All that was sent to the bucket, with the headers, and to PostgreSQL. */
const sent = { bytes: 0, requests: 0, statements: 0 };

function countForBucket(data: Buffer): void {
  sent.bytes += data.length;
  if (/^(GET|HEAD|PUT|POST|DELETE) \//.test(data.toString("latin1", 0, 8))) sent.requests++;
}

/** Counts the messages Execute and Query. */
function countForDatabase(data: Buffer): void {
  const text = data.toString("latin1");
  sent.statements += text.split("E\0\0\0\t\0").length - 1 + Number(text.startsWith("Q\0"));
}

/** Returns the URL of a proxy that shows a function what a server receives. */
async function counted(serverUrl: string, count: (data: Buffer) => void): Promise<string> {
  const url = new URL(serverUrl);
  const { hostname, port } = url;
  const proxy = createServer({ noDelay: true }, (client) => {
    pipeline(client, connect({ host: hostname, port: Number(port), noDelay: true }), client, () => undefined);
    client.on("data", count);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  url.host = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  return url.href;
}

/** Returns the cost of a gateway without clients, for each second. */
async function idleCosts({ pid }: MeasuredGateway, databaseUrl: string): Promise<Figure[]> {
  const [before, { statements }] = [await settle(pid, PATIENCE), sent];
  const after = await sleep(IDLE_MS).then(() => usageOf(pid));
  const { cpuMs, seconds } = costBetween(before, after);
  const connections = await queryOnce(databaseUrl, "SELECT FROM pg_stat_activity WHERE application_name LIKE 'diminuendo %'");
  return [
    { name: "idle gateway: memory", value: after.residentMiB, unit: "MiB" },
    { name: "idle gateway: CPU time", value: cpuMs / seconds, unit: "ms/s" },
    { name: "idle gateway: connections", value: connections.length, unit: "" },
    { name: "idle gateway: statements", value: (sent.statements - statements) / seconds, unit: "/s" },
  ];
}

/** Returns the medians of some rounds, for one run of a load. All but the duration include its background work, and that of an idle gateway. */
async function costs({ pid }: MeasuredGateway, name: string, load: () => Promise<unknown>, { rounds = 1, turns = 1 } = {}) {
  progress(name);
  const samples: number[][] = [];
  while (samples.length < rounds) {
    const [{ bytes, requests, statements }, before] = [{ ...sent }, await usageOf(pid)];
    for (let turn = 0; turn < turns; turn++) await load();
    const duration = performance.now() - before.at;
    const { cpuMs } = costBetween(before, await settle(pid, PATIENCE));
    samples.push([(sent.bytes - bytes) / 1024, duration, cpuMs, sent.requests - requests, sent.statements - statements]);
  }
  const units = { uploaded: "KiB", duration: "ms", "CPU time": "ms", requests: "", statements: "" };
  const all = Object.entries(units).map(([what, unit], at): Figure => {
    const values = samples.map((sample) => (sample[at] ?? 0) / turns);
    const isLimited = what === "uploaded" && name.includes("turn");
    return { name: `${name}: ${what}`, unit, value: percentile(values, 0.5), ...(isLimited && { target: { at: "most", value: 100 } }) };
  });
  return { uploaded: all[0] as Figure, all };
}

async function begin(client: GatewayClient, source?: SourceReference): Promise<string> {
  const isReady = (event: Record<string, unknown>) => JSON.stringify(event).includes('"state":"ready"');
  const [sessionId] = await Promise.all([client.createSession("measured", source), source && client.event("session_updated", isReady)]);
  await client.request({ type: "join_session", sessionId });
  return sessionId;
}

async function measure({ folder, env }: Stage, bucketUrl: string | null): Promise<Figure[]> {
  const [origin, agents] = [join(folder, "origin"), join(folder, "agents.json")];
  await generateRepository(origin, FILES);
  await writeFile(agents, JSON.stringify({ measured: { runtime: "acp", ...SHELL_AGENT } }));
  const files = bucketUrl === null ? {} : { FILES_DIR: "", OBJECTS_URL: bucketUrl };
  const databaseUrl = env["DATABASE_URL"] ?? "";
  const stores = { ...env, ...files, DATABASE_URL: await counted(databaseUrl, countForDatabase) };
  const environment = { ...stores, AGENTS_FILE: agents, REPOSITORY_ROOTS: `*=${folder}`, TAKEOVER_TIME: "60000" };
  const figures: Figure[] = [];
  let sessionId = "";
  const first = async (gateway: MeasuredGateway) => {
    if (bucketUrl !== null) figures.push(...(await idleCosts(gateway, databaseUrl)));
    const [client, source] = [await GatewayClient.connect(gateway.port), await registerRepository(gateway.port, origin)];
    const upload = async (name: string, text: string, id = sessionId) =>
      figures.push((await costs(gateway, name, () => client.runTurn(id, text))).uploaded);
    const clone = async () => {
      sessionId = await begin(client, source);
    };
    figures.push(...(await costs(gateway, "first clone", clone)).all);
    await upload("first turn", INSTANT);
    for (const load of LOADS) figures.push(...(await costs(gateway, load.name, () => client.runTurn(sessionId, load.text), load)).all);
    if (bucketUrl !== null) {
      await upload("turn with a commit", "edit=5 commit=1");
      await generateRepository(join(folder, "flat"), FILES, FILES);
      const flat = await begin(client, await registerRepository(gateway.port, join(folder, "flat")));
      await upload("all files in one folder, first turn with a commit", "edit=5 step=1100 commit=1", flat);
      await upload("all files in one folder, next turn", "edit=5 step=900", flat);
    }
    client.close();
  };
  const second = async (gateway: MeasuredGateway) => {
    const client = await GatewayClient.connect(gateway.port);
    await settle(gateway.pid, PATIENCE);
    figures.push(...(await costs(gateway, "opening on a new disk", () => client.request({ type: "join_session", sessionId }))).all);
    figures.push((await costs(gateway, "turn with a commit there", () => client.runTurn(sessionId, "edit=5 commit=1"))).uploaded);
    client.close();
  };
  for (const load of bucketUrl === null ? [first] : [first, second]) await withGateway(CHECKOUT, load, environment);
  return figures;
}

async function compare(): Promise<Figure[]> {
  const server = await startS3Server();
  const inBucket = await withPostgres(async (stage) => {
    const url = new URL(await server.newBucketUrl());
    url.searchParams.set("endpoint", new URL(await counted(url.searchParams.get("endpoint") ?? "", countForBucket)).origin);
    return measure(stage, url.href);
  }).finally(server.stop);
  const inFolder = await withPostgres((stage) => measure(stage, null));
  return inBucket.map((figure) => {
    const value = inFolder.find(({ name }) => name === figure.name)?.value;
    return value ? { ...figure, beside: [{ name: "`FILES_DIR`", value }] } : figure;
  });
}

report({ row: "stored-files", figures: process.env["SEAWEEDFS"] ? await compare() : [notMeasured("bucket", "SEAWEEDFS is not set")] });
process.exit(0);
