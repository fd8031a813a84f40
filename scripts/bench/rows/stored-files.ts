import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import type { SourceReference } from "../../../generated/gateway/types.ts";
import { startS3Server } from "../../../server/files/uploads/testing/s3-server.ts";
import { GatewayClient } from "../gateway-client.ts";
import { CHECKOUT } from "../gateway-process.ts";
import { type Figure, notMeasured, percentile, progress, report } from "../result.ts";
import { type MeasuredGateway, SHELL_AGENT, withGateway } from "../whole/gateway.ts";
import { generateRepository, registerRepository } from "../whole/repository.ts";
import { costBetween, settle, usageOf } from "../whole/usage.ts";
import { type Stage, withPostgres } from "../with-cluster.ts";

/* Measures turns that change 5 of 5,000 files, in a cluster with a bucket and in one with `FILES_DIR`. */

const FILES = 5000;
const ROUNDS = 3;
/** Longer than the wait for the second look after a turn, in ms. */
const PATIENCE = { idleMs: 2500 };
const IDLE_MS = 10_000;
const TURNS = { "turn of 2 s": "pieces=100 edit=5", "instant turn": "edit=5" };

/** All that was sent to the bucket, with the headers. */
const sent = { bytes: 0, requests: 0 };

/** Returns the URL of a bucket by which `sent` is counted. */
async function counted(bucketUrl: string): Promise<string> {
  const url = new URL(bucketUrl);
  const { hostname, port } = new URL(url.searchParams.get("endpoint") ?? "");
  const proxy = createServer({ noDelay: true }, (client) => {
    pipeline(client, connect({ host: hostname, port: Number(port), noDelay: true }), client, () => undefined);
    client.on("data", (data: Buffer) => {
      sent.bytes += data.length;
      if (/^(GET|HEAD|PUT|POST|DELETE) \//.test(data.toString("latin1", 0, 8))) sent.requests++;
    });
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  url.searchParams.set("endpoint", `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`);
  return url.href;
}

/** Returns the medians of some runs of a load. All but the duration include its background work. */
async function costs({ pid }: MeasuredGateway, name: string, load: () => Promise<unknown>, rounds = 1) {
  progress(name);
  const samples: number[][] = [];
  while (samples.length < rounds) {
    const [{ bytes, requests }, before] = [{ ...sent }, await usageOf(pid)];
    await load();
    const duration = performance.now() - before.at;
    const { cpuMs } = costBetween(before, await settle(pid, PATIENCE));
    samples.push([duration, cpuMs, (sent.bytes - bytes) / 1024, sent.requests - requests]);
  }
  const figure = (at: number, what: string, unit: string): Figure => ({
    name: `${name}: ${what}`,
    unit,
    value: percentile(
      samples.map((sample) => sample[at] ?? 0),
      0.5,
    ),
  });
  const uploaded: Figure = { ...figure(2, "uploaded", "KiB"), ...(name.includes("turn") && { target: { at: "most", value: 100 } }) };
  return { uploaded, all: [figure(0, "duration", "ms"), figure(1, "CPU time", "ms"), uploaded, figure(3, "requests", "")] };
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
  const environment = { ...env, ...files, AGENTS_FILE: agents, REPOSITORY_ROOTS: `*=${folder}`, TAKEOVER_TIME: "60000" };
  const figures: Figure[] = [];
  let sessionId = "";
  const first = async (gateway: MeasuredGateway) => {
    const before = await settle(gateway.pid);
    const idle = await sleep(IDLE_MS).then(() => usageOf(gateway.pid));
    figures.push({ name: "idle gateway: CPU time", value: (1000 * costBetween(before, idle).cpuMs) / IDLE_MS, unit: "ms/s" });
    figures.push({ name: "idle gateway: memory", value: idle.residentMiB, unit: "MiB" });
    const [client, source] = [await GatewayClient.connect(gateway.port), await registerRepository(gateway.port, origin)];
    const turn = (name: string, text: string, rounds = 1, id = sessionId) => costs(gateway, name, () => client.runTurn(id, text), rounds);
    const clone = async () => {
      sessionId = await begin(client, source);
    };
    figures.push(...(await costs(gateway, "first clone", clone)).all, (await turn("first turn", "edit=5")).uploaded);
    for (const [name, text] of Object.entries(TURNS)) figures.push(...(await turn(name, text, ROUNDS)).all);
    if (bucketUrl !== null) {
      figures.push((await turn("turn with a commit", "edit=5 commit=1")).uploaded);
      const plain = await begin(client);
      await turn("files without git", `copy=${origin}/src`, 1, plain);
      figures.push((await turn("turn without git", "edit=5", 1, plain)).uploaded);
    }
    client.close();
  };
  const second = async (gateway: MeasuredGateway) => {
    const client = await GatewayClient.connect(gateway.port);
    await settle(gateway.pid);
    figures.push(...(await costs(gateway, "opening on a new disk", () => client.request({ type: "join_session", sessionId }))).all);
    figures.push((await costs(gateway, "turn with a commit there", () => client.runTurn(sessionId, "edit=5 commit=1"))).uploaded);
    client.close();
  };
  for (const load of [first, second]) await withGateway(CHECKOUT, load, environment);
  return figures;
}

async function compare(): Promise<Figure[]> {
  const server = await startS3Server();
  const inBucket = await withPostgres(async (stage) => measure(stage, await counted(await server.newBucketUrl()))).finally(server.stop);
  const inFolder = await withPostgres((stage) => measure(stage, null));
  return inBucket.map((figure) => {
    const value = inFolder.find(({ name }) => name === figure.name)?.value;
    return value
      ? { ...figure, beside: { name: "`FILES_DIR`", value, maxRatio: /turn.*duration/.test(figure.name) ? 1.1 : undefined } }
      : figure;
  });
}

report({ row: "stored-files", figures: process.env["SEAWEEDFS"] ? await compare() : [notMeasured("bucket", "SEAWEEDFS is not set")] });
process.exit(0);
