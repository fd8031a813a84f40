import { expect, test } from "vitest";
import { ADA, apiOf, formWith } from "../../tenants/testing/test-tenants.ts";
import { testSharedFiles } from "./testing/shared-files-suite.ts";
import { startThreeGateways, statusesOf } from "./testing/three-gateways.ts";

testSharedFiles(async () => null);

test("a skill is there at all gateways, and keeps its archive while it is deleted and added at once", async () => {
  const { all, a, b, c } = await startThreeGateways();
  const add = ({ url }: typeof a) =>
    apiOf(url, ADA)("POST", "skills", formWith("SKILL.md", "---\nname: review\ndescription: Reviews\n---\n"));
  expect(await statusesOf(all.map(add))).toEqual([201, 409, 409]);
  for (let round = 0; round < 5; round++) {
    const [{ id }] = (await c.ada("GET", "skills")).body.items;
    expect(await c.ada("GET", `skills/${id}/content`)).toMatchObject({ status: 200, body: expect.stringContaining("SKILL.md") });
    const [, { status }] = await Promise.all([a.ada("DELETE", `skills/${id}`), add(b)]);
    if (status === 409) await add(b);
  }
});
