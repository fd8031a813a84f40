import { existsSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { JournalEntry } from "../../../../generated/gateway/types.ts";
import { namesIn } from "../../../core/util/files.ts";
import { until } from "../../../test/fixtures/concordance-process.ts";
import { GatewayProcess } from "../../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { FilesUser, hashOf } from "./files-gateway.ts";

const PRELOAD = new URL("kill-at-step.js", import.meta.url).href;

/** Uploads content as a client does: when it is called again with the same key, it continues. Returns the ID of the file. */
type Send = (user: FilesUser, key: Record<string, string>, content: string) => Promise<string>;

const WAYS: Readonly<Record<"resumable" | "form", Send>> = {
  async resumable(user, key, content) {
    const { id } = (await user.begin(content.length, key)).body;
    const half = content.length >> 1;
    for (let offset = await user.offset(id); offset < content.length; offset = await user.offset(id)) {
      expect((await user.append(id, offset, content.slice(offset, offset + half + 1))).status).toBe(204);
    }
    return id;
  },
  form: async (user, headers, content) => (await user.post(content, { headers })).body.id,
};

/**
 * Kills a gateway before each step of an upload in turn.
 *
 * @param store returns the environment that selects the object store
 * @param steps ways to upload, with the number of steps that each has at least
 * @param stride selects the steps: the first, and the distance between two
 */
export function testKills(
  store: () => Promise<Record<string, string>>,
  steps: Partial<Record<keyof typeof WAYS, number>>,
  stride = { first: 1, distance: 1 },
): void {
  test("an upload that is killed at any step is stored once, whole and counted, when its client continues", async () => {
    const countdown = join(await temporaryFolder(), "countdown");
    const env = { ...(await store()), NODE_OPTIONS: `--import=${PRELOAD}`, KILL_COUNTDOWN: countdown };
    const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env });
    const user = new FilesUser(gateway.url);
    const contents: string[] = [];
    for (const [way, leastSteps] of Object.entries(steps)) {
      const send = WAYS[way as keyof typeof WAYS];
      for (let step = stride.first, wasKilled = true; wasKilled; step += stride.distance) {
        const key = { "idempotency-key": `${way}-${step}` };
        const content = `${way} ${step} `.repeat(1000);
        await writeFile(countdown, String(step));
        await send(user, key, content).catch((error: unknown) => {
          if (existsSync(countdown)) throw error;
        });
        wasKilled = !existsSync(countdown);
        await rm(countdown, { force: true });
        if (!wasKilled) expect(step).toBeGreaterThan(leastSteps);
        else {
          await gateway.kill();
          await gateway.restart();
        }
        // Whatever is listed is complete, before the client continues.
        for (const { id, hash } of await user.list()) expect(hashOf((await user.content(id)).bytes)).toBe(hash);
        expect((await user.content(await send(user, key, content))).bytes.toString(), `${way} ${step}`).toBe(content);
        contents.unshift(content);
      }
    }
    expect((await user.list()).map(({ hash }) => hash)).toEqual(contents.map(hashOf));
    expect(await user.usage()).toMatchObject({ usedBytes: contents.join("").length, reservedBytes: 0 });
    expect((await user.ask<{ items: JournalEntry[] }>("GET", "/journal?type=file.")).body.items).toHaveLength(contents.length);
    const leftovers = async () =>
      (await Promise.all(["incoming", "tenants/dev/uploads"].map((path) => namesIn(join(gateway.dataDir, path))))).flat();
    await until("no temporary file is left", async () => (await leftovers()).length === 0);
  });
}
