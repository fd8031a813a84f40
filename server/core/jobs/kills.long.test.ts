import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import Database from "better-sqlite3";
import { expect, onTestFinished, test } from "vitest";
import { useSample } from "../../../scripts/test/sample.ts";
import { seededRandom } from "../../test/fixtures/seeded-random.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { Layout } from "../storage/data-folder/layout.ts";

const LOAD = fileURLToPath(new URL("testing/load.ts", import.meta.url));
const sample = useSample();
const KILLS = sample.size(2, 50, "KILLS");

function start(root: string, seed: number): { child: ChildProcess; lines: string[]; errors: () => string } {
  const child = spawn(process.execPath, [LOAD, root, String(seed)], { stdio: ["pipe", "pipe", "pipe"] });
  onTestFinished(() => void child.kill("SIGKILL"));
  const [lines, errors] = [[] as string[], [] as string[]];
  let rest = "";
  child.stdout.on("data", (chunk) => {
    const all = (rest + String(chunk)).split("\n");
    rest = all.pop() ?? "";
    lines.push(...all);
  });
  child.stderr.on("data", (chunk) => void errors.push(String(chunk)));
  return { child, lines, errors: () => errors.join("") };
}

test("whenever the process is killed, changes, entries and effects happen once and in order", async () => {
  const root = await temporaryFolder();
  const random = seededRandom(sample.seed);
  const committed: string[] = [];
  for (let kill = 0; kill < KILLS; kill++) {
    const { child, lines, errors } = start(root, sample.seed + kill);
    await expect.poll(() => lines.length + errors().length, { interval: 5 }).toBeGreaterThan(10);
    await delay(random(300));
    const exit = once(child, "exit");
    child.kill("SIGKILL");
    await exit;
    expect(errors()).toBe("");
    committed.push(...lines);
  }
  const last = start(root, 0);
  expect([await once(last.child, "exit"), last.errors()]).toEqual([[0, null], ""]);

  const registry = new Database(new Layout(root).registry("acme"), { readonly: true });
  onTestFinished(() => void registry.close());
  const rows = (table: string) =>
    registry.prepare(`SELECT lane, name FROM ${table} ORDER BY lane, number`).all() as { lane: string; name: string }[];
  const changes = rows("changes");
  expect(changes.length).toBeGreaterThan(10 * KILLS);
  const names = new Set(changes.map(({ name }) => name));
  expect(committed.filter((name) => !names.has(name))).toEqual([]);
  const subjects = registry.prepare("SELECT subject FROM journal ORDER BY sequence").pluck().all();
  const inOrder = registry.prepare("SELECT lane || '/' || name FROM changes ORDER BY number").pluck().all();
  expect(subjects).toEqual(inOrder);
  expect(rows("effects")).toEqual(changes);
});
