import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdtemp, realpath, rm } from "node:fs/promises";
import { homedir, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { TRACES } from "../../conformance/runner/load-traces.ts";
import { ROOT } from "../build/bundles.ts";
import { isolationProblem, spawnIsolated } from "../verify-agents/rig/isolation.ts";
import { installPrograms } from "../verify-agents/rig/programs.ts";
import { CONVERSATIONS } from "./conversations.ts";

/* `npm run conformance:record -- [ID…]`: records the named traces, or else the missing ones, without a network. */

const all = CONVERSATIONS.map(({ id }) => id);
const ids = process.argv.length > 2 ? process.argv.slice(2) : all.filter((id) => !existsSync(join(TRACES, `${id}.ndjson`)));
const problem = ids.every((id) => all.includes(id))
  ? (isolationProblem() ?? (installPrograms() ? null : "Cannot install the agents."))
  : `Usage: npm run conformance:record -- [ID…]\n\n${all.join("\n")}`;
if (problem !== null) {
  console.error(problem);
  process.exit(2);
}

const folder = await realpath(await mkdtemp(join(tmpdir(), "record-traces-")));
const PYTHON_ENVIRONMENT = resolve(ROOT, process.env["PYTHON_ENVIRONMENT"] ?? "clients/python/.venv");
const child = spawnIsolated([process.execPath, join(import.meta.dirname, "record.worker.ts"), ...ids], {
  HOME: folder,
  TMPDIR: folder,
  GOCACHE: process.env["GOCACHE"] ?? join(homedir(), ".cache/go-build"),
  PYTHON_ENVIRONMENT,
});
process.once("SIGINT", () => child.stdin.destroy());
child.stdout.pipe(process.stdout);
process.exitCode = (await once(child, "close"))[0] ?? 1;
await rm(folder, { recursive: true, force: true });
