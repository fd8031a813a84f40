import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { Session } from "../../../generated/gateway/types.ts";
import { Layout } from "../../../server/core/storage/data-folder/layout.ts";
import { onPath } from "../../test/find-programs.ts";
import { GatewayClient } from "../gateway-client.ts";
import { startGateway } from "../gateway-process.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, percentile, report } from "../result.ts";

/* Measures sessions on a generated repository, and on one with ten times the files. Plain git does the same work beside them. */

const AGENT = fileURLToPath(new URL("../programs/measuring-agent.ts", import.meta.url));
const FILES = Number(process.env["BENCH_FILES"] ?? 5000);
const SCALES = (process.env["BENCH_SCALES"] ?? "1,10").split(",").map(Number);
const ROUNDS = Number(process.env["BENCH_ROUNDS"] ?? 5);
/** Time in ms after which git and file versions trust the timestamp of a file. */
const SETTLE_MS = 2500;
const GIT_ENV = { PATH: process.env["PATH"], GIT_CONFIG_NOSYSTEM: "1" };
const SANDBOX = onPath("bwrap") === null ? "off" : "required";

const figures: Figure[] = [];
for (const scale of SCALES) await inTemporaryFolder((folder) => measure(folder, scale));
report({ row: "git", figures });
process.exit(0);

async function measure(folder: string, scale: number): Promise<void> {
  const [origin, dataDir, agents] = [join(folder, "origin"), join(folder, "data"), join(folder, "agents.json")];
  generate(origin, FILES * scale);
  writeFileSync(agents, JSON.stringify({ measuring: { runtime: "acp", command: process.execPath, args: [AGENT] } }));
  const gateway = await startGateway(dataDir, 0, { AGENTS_FILE: agents, SANDBOX });
  const layout = new Layout(dataDir);
  const call = async <Result = Session>(path: string, body?: object): Promise<Result> => {
    const post = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
    const response = await fetch(`http://127.0.0.1:${gateway.port}/api/v1${path}`, body === undefined ? {} : post);
    if (!response.ok) throw new Error(`${path}: ${await response.text()}`);
    return (await response.json()) as Result;
  };
  const ready = async (created: Promise<Session>): Promise<string> => {
    for (let session = await created; ; session = await call(`/sessions/${session.id}`)) {
      if (session.source?.state === "ready") return session.id;
      if (session.source?.state !== "cloning") throw new Error(`Cloning has failed: ${session.source?.message}`);
      await delay(25 * scale);
    }
  };
  /** Returns the time of the first turn that changes five files, and the median time of later ones. */
  const turns = async (sessionId: string) => {
    const client = await GatewayClient.connect(gateway.port);
    await client.request({ type: "join_session", sessionId });
    await delay(SETTLE_MS);
    const edit = () => client.runTurn(sessionId, "edit");
    const first = await median(edit, 1);
    return { first, later: await median(edit).finally(() => client.close()) };
  };
  const add = (name: string, value: number, max: number, peer: number) => {
    const note = `plain git: ${peer.toFixed(0)} ms; SANDBOX=${SANDBOX}`;
    figures.push({ name: `${name}, ${FILES * scale} files, p50`, value, unit: "ms", target: { at: "most", value: max * scale }, note });
  };
  try {
    const { id: repositoryId } = await call<{ id: string }>("/repositories", { kind: "folder", location: origin });
    const create = () => ready(call("/sessions", { agentType: "measuring", source: { repositoryId } }));
    // The first session waits for the mirror.
    const id = await create();
    const cloning = await median((round) => git(folder, "clone", "--quiet", "--shared", origin, `peer-${round}`));
    add("new session until ready", await median(create), 1500, cloning);

    const plain = (await call("/sessions", { agentType: "measuring" })).id;
    cpSync(join(origin, "src"), join(layout.workspace(plain), "src"), { recursive: true });
    const [withGit, withoutGit] = [await turns(id), await turns(plain)];
    const peer = join(folder, "peer-0");
    const storing = await median((round) => {
      for (let file = 0; file < 5; file++) writeFileSync(join(peer, "src", "0", `${file}.txt`), `${round}\n`);
      git(peer, "add", "--all");
      git(peer, "write-tree");
    });
    add("time added to a turn", withGit.later - withoutGit.later, 300, storing);
    const note = `starts the agent and reads all files; without git: ${withoutGit.first.toFixed(0)} ms`;
    figures.push({ name: `first turn, ${FILES * scale} files`, value: withGit.first, unit: "ms", note });
    add("Changes", await median(() => call(`/sessions/${id}/changes`)), 300, await median(() => git(peer, "diff", "--numstat", "HEAD")));
    add("fork until ready", await median(() => ready(call(`/sessions/${id}/fork`, {}))), 2000, cloning);
  } finally {
    gateway.child.kill("SIGTERM");
    await once(gateway.child, "exit");
  }
}

/** Returns the median time of some work, in ms. */
async function median(work: (round: number) => unknown, rounds = ROUNDS): Promise<number> {
  const samples: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const began = performance.now();
    await work(round);
    samples.push(performance.now() - began);
  }
  return percentile(samples, 0.5);
}

/** Creates a repository with different files of about 4 KiB, 50 to a folder. */
function generate(folder: string, files: number): void {
  const entries = Array.from({ length: files }, (_, file) => {
    const content = Array.from({ length: 160 }, (_, line) => `line ${line} of the file ${file}\n`).join("");
    return `M 100644 inline src/${Math.floor(file / 50)}/${file}.txt\ndata ${content.length}\n${content}`;
  });
  const input = `commit refs/heads/main\ncommitter Bench <bench@example.com> 1700000000 +0000\ndata 6\nBegin\n${entries.join("")}`;
  mkdirSync(folder);
  git(folder, "init", "--quiet", "--initial-branch=main");
  execFileSync("git", ["-c", "pack.compression=1", "fast-import", "--quiet", "--depth=0"], { cwd: folder, env: GIT_ENV, input });
  git(folder, "read-tree", "--reset", "-u", "HEAD");
}

function git(cwd: string, ...args: string[]): void {
  execFileSync("git", args, { cwd, env: GIT_ENV, stdio: ["ignore", "ignore", "inherit"] });
}
