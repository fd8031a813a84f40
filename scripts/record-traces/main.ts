import { once } from "node:events";
import { statSync } from "node:fs";
import { mkdtemp, realpath, rm } from "node:fs/promises";
import { homedir, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { RECORDINGS } from "../../conformance/coverage/service-recordings.ts";
import { TRACES } from "../../conformance/runner/load-traces.ts";
import { ROOT } from "../build/bundles.ts";
import { isolationProblem, spawnIsolated } from "../verify-agents/rig/isolation.ts";
import { installPrograms } from "../verify-agents/rig/programs.ts";
import { CONVERSATIONS } from "./conversations.ts";
import { SERVICE_FLOWS } from "./rest-flows.ts";

/* `npm run conformance:record -- [ID…]`: records the named traces, or else the missing ones, without a network. */

const all = [...CONVERSATIONS, ...SERVICE_FLOWS].map(({ id }) => id);
const needsService = (id: string) => SERVICE_FLOWS.some((flow) => flow.id === id);
const writtenAt = (id: string) =>
  statSync(join(needsService(id) ? RECORDINGS : TRACES, `${id}.ndjson`), { throwIfNoEntry: false })?.mtimeMs;
const ids = process.argv.length > 2 ? process.argv.slice(2) : all.filter((id) => writtenAt(id) === undefined);
const before = ids.map(writtenAt);
const needsAgents = CONVERSATIONS.some(({ id, agent }) => ids.includes(id) && agent !== undefined);
const problem = ids.every((id) => all.includes(id))
  ? (isolationProblem() ?? (!needsAgents || installPrograms() ? null : "Cannot install the agents."))
  : `Usage: npm run conformance:record -- [ID…]\n\n${all.join("\n")}`;
if (problem !== null) {
  console.error(problem);
  process.exit(2);
}

const folder = await realpath(await mkdtemp(join(tmpdir(), "record-traces-")));
const PYTHON_ENVIRONMENT = resolve(ROOT, process.env["PYTHON_ENVIRONMENT"] ?? "clients/python/.venv");
const GOCACHE = process.env["GOCACHE"] ?? join(homedir(), ".cache/go-build");
const interrupted = new AbortController();
process.once("SIGINT", () => interrupted.abort());
if (!ids.every(needsService)) await runWorker("record.worker.ts");
if (ids.some(needsService) && !interrupted.signal.aborted) await runWorker("services.worker.ts");
await rm(folder, { recursive: true, force: true });
for (const id of ids.filter((id, index) => writtenAt(id) === before[index])) {
  console.error(`${id} was not written.`);
  process.exitCode = 1;
}

async function runWorker(file: string): Promise<void> {
  const env = { HOME: folder, TMPDIR: folder, GOCACHE, PYTHON_ENVIRONMENT };
  const child = spawnIsolated([process.execPath, join(import.meta.dirname, file), ...ids], env);
  interrupted.signal.addEventListener("abort", () => child.stdin.destroy());
  child.stdout.pipe(process.stdout);
  const [status] = await once(child, "close");
  if (status !== 0) process.exitCode = status ?? 1;
}
