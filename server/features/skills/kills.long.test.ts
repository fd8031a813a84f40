import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import type { SkillContent, SkillPage } from "../../../generated/gateway/types.ts";
import { useSample } from "../../../scripts/test/sample.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { formOf, skillText, uploadSkill } from "./testing/skill-uploads.ts";

/** Times after which the gateway is killed while it handles a request, in ms. */
const KILLED_AFTER = useSample().oneIn(3, [3, 15, 60]);

test("a gateway that is killed while skills change loses none, doubles none, and leaves no files behind", async () => {
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { LOG_LEVEL: "fatal" } });
  const form = (name: string, text: string) => formOf({ "SKILL.md": skillText(name), "a.txt": text.repeat(10_000) });
  /** Sends a request that is cut off, and then again until it is answered. */
  const insist = async <T>(ms: number, send: () => Promise<T>): Promise<T> => {
    const cut = send().catch(() => undefined);
    await delay(ms);
    await gateway.kill();
    await cut;
    await gateway.restart();
    return send();
  };
  const first = await uploadSkill(gateway, form("first", "0"));
  expect(first.status).toBe(201);
  for (const [round, ms] of KILLED_AFTER.entries()) {
    const headers = { "idempotency-key": `round ${round}` };
    const added = await insist(ms, () => uploadSkill(gateway, form(`skill-${round}`, "a"), { headers }));
    expect([added.status, added.body.name]).toEqual([201, `skill-${round}`]);
    const replaced = await insist(ms, () => uploadSkill(gateway, form("first", String(round)), { path: `/${first.body.id}` }));
    expect(replaced.status).toBe(200);
  }
  const read = async (path: string) => (await fetch(`${gateway.url}/api/v1/skills${path}`)).json();
  const { items } = (await read("")) as SkillPage;
  expect(items.map(({ name }) => name)).toEqual(["first", ...KILLED_AFTER.map((_, round) => `skill-${round}`)]);
  for (const { id } of items) expect(((await read(`/${id}`)) as SkillContent).files).toHaveLength(2);
  await gateway.kill();
  await gateway.restart();
  const archives = items.map(({ hash }) => `${hash}.zip`).toSorted();
  const folder = join(gateway.dataDir, "tenants", "dev", "skills");
  await expect.poll(async () => (await readdir(folder)).toSorted()).toEqual(archives);
}, 300_000);
