import { test } from "vitest";
import { expectLong, expectLongOnSockets, LONG, storeLong } from "../../test/fixtures/long-integers.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

test("free JSON keeps its integers through the database and the relay", async () => {
  const cluster = await startTestCluster();
  const [owner, other] = [await cluster.start(), await cluster.start()];
  const paths = await storeLong(owner);
  for (const path of paths) await expectLong(other, "GET", path);
  await expectLong(other, "PATCH", `${paths[1]}`, { metadata: { changed: LONG } });
  await expectLongOnSockets(other);
});
