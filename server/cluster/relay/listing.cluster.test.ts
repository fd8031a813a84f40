import { expect, test } from "vitest";
import { textOf } from "../../test/fixtures/long-integers.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

test.each([
  ["sessions?", "id"],
  ["billing/usage?by=session&", "key"],
  ["search?q=walnut&type=session&", "sessionId"],
])("the pages of %s from two gateways have each session once, while the last one gets turns", async (list, field) => {
  const cluster = await startTestCluster();
  const gateways = [await cluster.start(), await cluster.start()] as const;
  const client = await gateways[0].connect();
  const ids: string[] = [];
  for (let count = 0; count < 5; count++) {
    const id = await client.createSession("echo", { name: `Walnut ${count}` });
    await client.join(id);
    await client.runTurn(id, "Hello");
    ids.push(id);
  }
  // A search waits only briefly for its index, and then reports an incomplete result.
  await expect.poll(async () => JSON.parse(await textOf(gateways[0], "GET", `${list}limit=1`)).complete).not.toBe(false);
  const listed: string[] = [];
  for (let query = "", pages = 0; pages === 0 || query !== ""; pages++) {
    const { items, nextCursor } = JSON.parse(await textOf(gateways[pages % 2 === 0 ? 0 : 1], "GET", `${list}limit=2${query}`));
    listed.push(...items.map((item: Record<string, string>) => item[field]));
    expect(listed.length).toBeLessThanOrEqual(ids.length);
    const owed = ids.find((id) => !listed.includes(id));
    if (owed !== undefined) await client.runTurn(owed, "Hello again");
    query = nextCursor === null ? "" : `&cursor=${nextCursor}`;
  }
  expect(listed.toSorted()).toEqual(ids.toSorted());
});
