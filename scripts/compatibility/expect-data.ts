import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, onTestFinished } from "vitest";
import type { Identity } from "../../generated/gateway/types.ts";
import type { TestCluster } from "../../server/cluster/testing/test-cluster.ts";
import { postgresPrograms } from "../cluster/postgres.ts";
import { readData, type TenantData } from "./read-data.ts";
import { clockOffset, RELEASED, recordedValues } from "./releases.ts";
import { User } from "./user.ts";

/** Checks that a gateway has the values that were recorded with a version, and continues its sessions. */
export async function expectData(url: string, expected: TenantData): Promise<void> {
  const found = await readData(url);
  for (const [id, { events = [] }] of Object.entries(expected.sessions)) {
    const session = found.sessions[id];
    // The version that opens the data ends the killed turn.
    if (session?.events !== undefined) session.events = session.events.slice(0, events.length);
  }
  // Later versions may have further permissions.
  const { permissions } = expected.me as Identity;
  expect(found).toMatchObject({ ...expected, me: { ...(expected.me as Identity), permissions: expect.arrayContaining(permissions) } });

  const user = new User(url);
  onTestFinished(() => user.close());
  for (const [id, { events = [] }] of Object.entries(expected.sessions)) {
    const { session } = (await user.join(id)) as { session?: { archived: boolean; name: string } };
    if (session?.archived === false) {
      const byName = await fetch(`${url}/api/v1/sessions?${new URLSearchParams({ query: session.name })}`);
      expect(await byName.text()).toContain(id);
      expect(await user.run(id, "Continue")).toMatchObject({ type: "turn_complete" });
    }
    expect(events.length).toBeGreaterThan(0);
  }
}

/** Loads a recorded database into an empty cluster that has the recorded files, and checks it like `expectData`. */
export async function expectCluster(cluster: TestCluster, version: string, dump: string, env: Record<string, string> = {}): Promise<void> {
  const input = gunzipSync(await readFile(new URL(`${version}/${dump}`, RELEASED)));
  execFileSync(join(postgresPrograms(), "psql"), ["--quiet", "--no-psqlrc", "--set", "ON_ERROR_STOP=1", cluster.databaseUrl], { input });
  const expected = await recordedValues(version, "expected-values.json");
  const offset = clockOffset(expected);
  await expectData((await cluster.start({ env, now: () => Date.now() + offset })).url, expected);
}
