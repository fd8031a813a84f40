import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Export, Import } from "../../../generated/gateway/types.ts";
import { useSample } from "../../../scripts/test/sample.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { seededRandom } from "../../test/fixtures/seeded-random.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { archiveOf, sha256, tenantOf } from "./testing/archives.ts";
import { countsOf, TransferClient } from "./testing/transfer-client.ts";

const sample = useSample();
const ALL = sample.isFull || process.env["KILL_STEPS"] === "all";
const HOOK = new URL("testing/kill-at-step.js", import.meta.url).href;
/** At least as many as an export and an import of the archive have. */
const [EXPORT_STEPS, IMPORT_STEPS] = [18, 42];
/** Between the moves of the sessions' folders. */
const WHILE_MOVING = 6;

const random = seededRandom(sample.seed);
const steps = ALL ? Array.from({ length: IMPORT_STEPS }, (_, index) => index + 1) : [WHILE_MOVING, 10 + random(IMPORT_STEPS - 20)];
const archive = await archiveOf(await tenantOf(3));

test.each(steps)("an import that is killed at step %i, and then an export, end as if they had not been", async (step) => {
  const env = { NODE_OPTIONS: `--import=${HOOK}`, KILL_AT_STEP: String(step) };
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env });
  const client = new TransferClient(gateway);
  /** Starts a job, and lets it end in a second process if the first one is killed. */
  const survive = async <View extends Export | Import>(path: string, body: object) => {
    const ended = () => client.items(path).then(([job]) => client.ended<View>(`${path}/${job?.id}`));
    const unharmed = await client.call("POST", path, body).then(ended).catch(ifDisconnected);
    if (!ALL) expect(unharmed).toBeNull();
    await gateway.kill();
    env.KILL_AT_STEP = "0";
    await gateway.restart();
    return ended();
  };

  const imported = await survive<Import>("imports", { fileId: await client.upload(archive) });
  const each = { projects: "1 done", files: "1 done", skills: "1 done", settings: "2 done", roles: "1 done", automations: "1 done" };
  expect(countsOf(imported)).toEqual({ sessions: "3 done", ...each });
  expect(imported.report?.errors).toBe(0);
  const ids = (await client.sessions()).map(({ id }) => id).sort();
  expect(imported.report?.sessionIds.toSorted()).toEqual(ids);
  expect((await readdir(join(gateway.dataDir, "sessions"))).sort()).toEqual(ids);
  for (const id of ids) expect(await client.conversation(id)).toEqual([`user: About ${id}`, "agent: Hello"]);
  expect(await client.items("skills")).toMatchObject([{ enabled: true }]);
  if (ALL ? step > EXPORT_STEPS : step !== WHILE_MOVING) return;

  const expected = await client.export();
  env.KILL_AT_STEP = String(ALL ? step : 1 + random(EXPORT_STEPS - 4));
  await gateway.end("SIGTERM");
  await gateway.restart();
  const exported = await survive<Export>("exports", { what: "tenant" });
  expect(exported.id).not.toBe(expected.id);
  expect(exported.report).toEqual(expected.report);
  expect(sha256(await client.download(exported.file?.id ?? ""))).toBe(sha256(expected.archive));
  expect(await readdir(join(gateway.dataDir, "incoming")).catch(() => [])).toEqual([]);
});

function ifDisconnected(error: unknown): null {
  if (error instanceof TypeError) return null;
  throw error;
}
