import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import Database from "better-sqlite3";
import { expect, onTestFinished, test } from "vitest";
import { useSample } from "../../../scripts/test/sample.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { seededRandom } from "../../test/fixtures/seeded-random.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";

const SCHEDULE = fileURLToPath(new URL("testing/schedule.ts", import.meta.url));
const sample = useSample();
const KILLS = sample.size(2, 50, "KILLS");

test("whenever the process is killed, each planned time has one run, and each run happens once", async () => {
  const root = await temporaryFolder();
  const random = seededRandom(sample.seed);
  for (let kill = 0; kill < KILLS; kill++) {
    const child = spawn(process.execPath, [SCHEDULE, root], { stdio: ["pipe", "pipe", "pipe"] });
    onTestFinished(() => void child.kill("SIGKILL"));
    const errors: string[] = [];
    child.stderr.on("data", (chunk) => void errors.push(String(chunk)));
    await Promise.race([once(child.stdout, "data"), once(child, "exit")]);
    await delay(100 + random(300));
    const exit = once(child, "exit");
    child.kill("SIGKILL");
    await exit;
    expect(errors.join("")).toBe("");
  }
  const registry = new Database(new Layout(root).registry("acme"), { readonly: true });
  onTestFinished(() => void registry.close());
  const column = (sql: string) => registry.prepare(sql).pluck().all();
  const anchor = registry.prepare("SELECT anchor FROM automations").pluck().get() as number;
  const planned = column("SELECT planned_at FROM automation_runs ORDER BY planned_at");
  expect(planned.length).toBeGreaterThan(KILLS);
  expect(planned).toEqual(planned.map((_, index) => anchor + (index + 1) * 20));
  const succeeded = column("SELECT id FROM automation_runs WHERE status = 'succeeded' ORDER BY id");
  expect(column("SELECT run_id FROM effects ORDER BY run_id")).toEqual(succeeded);
});
