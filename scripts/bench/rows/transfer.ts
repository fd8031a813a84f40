import { createHash, randomUUID } from "node:crypto";
import { globSync, openAsBlob, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { DurableEventBody } from "../../../generated/gateway/serializers.ts";
import type { Export, Import } from "../../../generated/gateway/types.ts";
import {
  ARCHIVE_LIMITS,
  ARCHIVE_VERSION,
  MANIFEST,
  sessionEntries,
} from "../../../server/features/import-export/archive/archive-format.ts";
import { linePieces } from "../../../server/features/import-export/archive/file-pieces.ts";
import { ZipWriter } from "../../../server/features/import-export/archive/zip-writer.ts";
import { cpuTime } from "../cpu-time.ts";
import { GatewayClient } from "../gateway-client.ts";
import { type GatewayProcess, startGateway } from "../gateway-process.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, percentile, report } from "../result.ts";

/*
 * Import and export of a tenant, from the request to the end of the job, with echo turns beside them. Texts and files are pieces of this
 * project's sources, so that they compress as those of people do.
 */

const SESSIONS = 1000;
const TURNS = 10;
/** Events with text in a turn. With its other events, a turn has 20. */
const DELTAS = 15;
const FILES = 2;
const FILE_UNITS = 16_000;
/** Pause between two echo turns, and between two requests for the progress, in ms. */
const [TURN_PAUSE_MS, POLL_MS] = [20, 50];
const IDLE_MS = 2000;
/** CPU time in a second below which the gateway is idle, in µs. */
const IDLE_US = 30_000;

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const SOURCES = globSync("server/**/*.ts", { cwd: ROOT })
  .sort()
  .map((path) => readFileSync(join(ROOT, path), "utf8"))
  .join("");
let taken = 0;

const figures = await inTemporaryFolder(async (folder) => {
  const path = join(folder, "tenant.zip");
  writeArchive(path);
  const gateway = await startGateway(join(folder, "data"));
  const form = new FormData();
  form.append("file", await openAsBlob(path), "tenant.zip");
  const { id: fileId } = await call(gateway, "files", form);
  const { id: sessionId } = await call(gateway, "sessions", { agentType: "echo" });
  await echoTimes(gateway, sessionId, setTimeout(IDLE_MS));
  const idle = await echoTimes(gateway, sessionId, setTimeout(IDLE_MS));
  const result = [
    ...turnFigures("echo turn alone", idle),
    ...(await measure(gateway, sessionId, "import", { fileId })),
    ...(await measure(gateway, sessionId, "export", { what: "sessions" })),
  ];
  await gateway.end();
  return result;
});
report({ row: "transfer", figures });
process.exit(0);

async function measure(gateway: GatewayProcess, sessionId: string, direction: "import" | "export", body: object): Promise<Figure[]> {
  const used = () => cpuTime([gateway.child.pid ?? 0]);
  // The search index follows an import in the background, after a delay.
  await setTimeout(IDLE_MS);
  let before = await used();
  for (let earlier = -IDLE_US; before - earlier >= IDLE_US; before = await setTimeout(1000).then(used)) earlier = before;
  const ending = (async () => {
    let job = await call<Export | Import>(gateway, `${direction}s`, body);
    while (job.endedAt === undefined) job = await setTimeout(POLL_MS).then(() => call(gateway, `${direction}s/${job.id}`));
    return job;
  })();
  const times = await echoTimes(gateway, sessionId, ending);
  const { report: result, createdAt, endedAt = "", error } = await ending;
  if (result?.errors !== 0 || (result.counts[0]?.done ?? 0) < SESSIONS) throw new Error(`The ${direction} failed: ${error}`);
  const megabytes = result.bytes / 1e6;
  const note = `${SESSIONS} sessions, ${SESSIONS * TURNS * (DELTAS + 5)} events, ${Math.round(megabytes)} MB before compression`;
  const value = megabytes / ((Date.parse(endedAt) - Date.parse(createdAt)) / 1000);
  return [
    { name: direction, value, unit: "MB/s", target: { at: "least", value: 50 }, note },
    { name: `${direction}, by CPU time`, value: megabytes / (((await used()) - before) / 1e6), unit: "MB/s", note: "of all threads" },
    ...turnFigures(`echo turn during the ${direction}`, times),
  ];
}

function turnFigures(name: string, times: number[]): Figure[] {
  return [
    { name: `${name}, p50`, value: percentile(times, 0.5), unit: "ms", target: { at: "most", value: 5 } },
    { name: `${name}, p95`, value: percentile(times, 0.95), unit: "ms" },
  ];
}

/** Runs echo turns until something has ended, and returns their times in ms. */
async function echoTimes({ port }: GatewayProcess, sessionId: string, until: Promise<unknown>): Promise<number[]> {
  let isOver = false;
  void Promise.allSettled([until]).then(() => {
    isOver = true;
  });
  const times: number[] = [];
  while (!isOver) {
    // A connection can send only 60 messages in 10 s.
    const client = await GatewayClient.connect(port);
    await client.request({ type: "join_session", sessionId });
    for (let turn = 0; turn < 50 && !isOver; turn++) {
      const start = performance.now();
      await client.runTurn(sessionId, "ping");
      times.push(performance.now() - start);
      await setTimeout(TURN_PAUSE_MS);
    }
    client.close();
  }
  return times;
}

async function call<Body = { id: string }>({ port }: GatewayProcess, path: string, body?: object): Promise<Body> {
  const json = { body: JSON.stringify(body), headers: { "content-type": "application/json" } };
  const request = body === undefined ? {} : { method: "POST", ...(body instanceof FormData ? { body } : json) };
  const response = await fetch(`http://127.0.0.1:${port}/api/v1/${path}`, request);
  if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
  return (await response.json()) as Body;
}

function writeArchive(path: string): void {
  const zip = new ZipWriter(path, ARCHIVE_LIMITS);
  const at = new Date().toISOString();
  for (let count = 0; count < SESSIONS; count++) {
    const id = randomUUID();
    const names = sessionEntries(id);
    const events = Array.from({ length: TURNS }, turnEvents).flat();
    zip.add(names.events, linePieces(events.map((event, index) => JSON.stringify({ ...event, sessionId: id, seq: index + 1, ts: index }))));
    for (let file = 0; file < FILES; file++) {
      const content = Buffer.from(text(FILE_UNITS));
      zip.add(names.versions + createHash("sha256").update(content).digest("hex"), [content]);
      zip.add(`${names.workspace}${file}.ts`, [content]);
    }
    const about = { id, name: `Session ${count}`, agentType: "echo", metadata: {}, archived: false, emptyFolders: [], baseline: [] };
    zip.add(names.session, [Buffer.from(JSON.stringify({ ...about, createdBy: "bench", createdAt: at, updatedAt: at }))]);
  }
  zip.add(MANIFEST, [Buffer.from(JSON.stringify({ format: "diminuendo", version: ARCHIVE_VERSION, entries: zip.entries }))]);
  zip.finish();
  zip.close();
}

function turnEvents(): DurableEventBody[] {
  const [turnId, toolCallId] = [randomUUID(), randomUUID()];
  const deltas = Array.from({ length: DELTAS }, () => text(80));
  return [
    { type: "turn_started", turnId, text: text(300), userId: "bench" },
    { type: "tool_call_start", turnId, toolCallId, toolName: "read" },
    { type: "tool_call", turnId, toolCallId, toolName: "read", input: { path: "0.ts" } },
    { type: "tool_result", turnId, toolCallId, output: text(2500) },
    ...deltas.map((delta) => ({ type: "text_delta", turnId, text: delta }) as const),
    { type: "turn_complete", turnId, finalText: deltas.join(""), stopReason: "end_turn", usage: { inputTokens: 1000, outputTokens: 300 } },
  ];
}

/** Returns the next piece of the sources. */
function text(units: number): string {
  taken = (taken + units) % (SOURCES.length - FILE_UNITS);
  return SOURCES.slice(taken, taken + units).toWellFormed();
}
