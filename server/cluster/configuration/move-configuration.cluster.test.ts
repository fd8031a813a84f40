import { expect, test } from "vitest";
import { expectLong, LONG } from "../../test/fixtures/long-integers.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { RawClient } from "../../transports/acp/testing/raw-client.ts";
import { movePart } from "../testing/move-part.ts";
import { startTestCluster } from "../testing/test-cluster.ts";
import { CONFIGURATION_PART } from "./move-configuration.ts";

const scope = "tenant";
const ODD = { key: "odd\u2028\u{1f600}", value: { z: "\u0000\u2029", a: 1e21 } };

test("entries, tombstones, expiry times and the history move into a cluster and back", async () => {
  const [cluster, before, dataDir] = await Promise.all([startTestCluster(), startTestGateway(), temporaryFolder()]);
  const alone = await RawClient.initialized(before.url);
  await alone.result("config/set", { scope, ...ODD });
  await alone.result("config/set", { scope, key: "long", value: LONG });
  await alone.result("config/set", { scope, key: "gone", value: 1 });
  const { revision: since } = await alone.result("config/list", { scope });
  await alone.result("config/delete", { scope, key: "gone" });
  await alone.result("config/set", { scope, key: "later", value: 1, expiresAt: 2 ** 45 });
  const listed = await alone.result("config/list", { scope });
  await before.close();

  await movePart(CONFIGURATION_PART.import, before.dataDir, cluster);
  const member = await cluster.start();
  const client = await RawClient.initialized(member.url);
  expect(await client.result("config/list", { scope })).toEqual(listed);
  expect(await cluster.query("SELECT key FROM config_entries WHERE expires_at = 2 ^ 45")).toEqual([{ key: "later" }]);
  expect(await client.result("config/set", { scope, key: "gone", value: 2, cas: 0 })).toEqual({ version: 3 });
  const changed = await client.result("config/list", { scope });
  await expectLong(member, "GET", "settings");
  await member.close();
  // The first entry is then older than the history.
  await cluster.query("WITH dropped AS (DELETE FROM config_changes WHERE revision <= $1) UPDATE config_state SET compacted_to = $1", [
    since,
  ]);

  await movePart(CONFIGURATION_PART.export, dataDir, cluster);
  const after = await RawClient.initialized((await startTestGateway({ dataDir })).url);
  expect(await after.result("config/list", { scope })).toEqual(changed);
  expect(await after.result("config/get", { scope, key: ODD.key })).toEqual({ value: ODD.value, version: 1 });
  await after.result("config/subscribe", { scope, since });
  await after.result("config/set", { scope, key: "last", value: 1 });
  await after.next(({ params }) => params?.["key"] === "last");
  const updates = after.heard
    .filter(({ method }) => method === "config/update")
    .map(({ params }) => `${params?.["op"]} ${params?.["key"]}`);
  expect(updates).toEqual(["delete gone", "set later", "set gone", "set last"]);
});
