import { once } from "node:events";
import { mkdtemp, realpath, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { ROOT } from "../build/bundles.ts";
import { isolationProblem, spawnIsolated } from "../verify-agents/rig/isolation.ts";
import { installPrograms } from "../verify-agents/rig/programs.ts";
import { CONVERSATIONS } from "./conversations.ts";

/* `npm run conformance:record -- [ID…]`: records traces of the conformance suite again, without a network. */

const all = CONVERSATIONS.map(({ id }) => id);
const ids = process.argv.length > 2 ? process.argv.slice(2) : all;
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
  PYTHON_ENVIRONMENT,
});
process.once("SIGINT", () => child.stdin.destroy());
child.stdout.pipe(process.stdout);
process.exitCode = (await once(child, "close"))[0] ?? 1;
await rm(folder, { recursive: true, force: true });
