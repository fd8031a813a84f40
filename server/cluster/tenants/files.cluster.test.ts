import { expect, onTestFinished, test } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { readObjects } from "../../core/config/objects.ts";
import { ADA, apiOf, formWith } from "../../features/tenants/testing/test-tenants.ts";
import { beginAppending, FilesUser, hashOf } from "../../files/uploads/testing/files-gateway.ts";
import { startS3Server } from "../../files/uploads/testing/s3-server.ts";
import { startThreeGateways, statusesOf } from "./testing/three-gateways.ts";

async function newBucket() {
  const { newBucketUrl, stop } = await startS3Server();
  onTestFinished(stop);
  return readObjects({ OBJECTS_URL: await newBucketUrl() }, []).bucket;
}

test("pieces of an upload may reach any gateway; shared content and the quota hold when gateways race", () => checkUploads("disk"));

testWith("SEAWEEDFS")("the same holds for uploads on S3", () => checkUploads("S3"));

async function checkUploads(store: "disk" | "S3"): Promise<void> {
  const { all } = await startThreeGateways({ config: { bucket: store === "S3" ? await newBucket() : null, maxFileQuota: 1000 } });
  const users = all.map(({ url }) => new FilesUser(url));
  const [a, b, c] = users as [FilesUser, FilesUser, FilesUser];

  const { id } = (await a.begin(15)).body;
  await a.append(id, 0, "one");
  const hanging = await beginAppending(b, id, 3, "two");
  expect(await c.offset(id)).toBe(6);
  expect((await c.append(id, 6, "three")).status).toBe(204);
  expect(await hanging.status).toBe(409);
  hanging.sending.destroy();
  expect((await b.append(id, 6, "three")).status).toBe(409);
  // The first gateway still has the hash of the first piece.
  expect((await a.append(id, 11, "four")).status).toBe(204);
  expect(await b.list()).toMatchObject([{ id, hash: hashOf("onetwothreefour") }]);

  let kept = id;
  for (let round = 0; round < 8; round++) {
    const [added, removed] = await Promise.all([a.upload("onetwothreefour"), b.ask("DELETE", `/files/${kept}?permanent=true`)]);
    expect([removed.status, (await c.content(added)).bytes.toString()]).toEqual([204, "onetwothreefour"]);
    kept = added;
  }

  const racing = users.flatMap((user, at) => [user.post(`${at}`.repeat(400)), user.begin(400)]);
  expect(await statusesOf(racing)).toEqual([201, 201, 413, 413, 413, 413]);
  expect(await c.usage()).toMatchObject({ usedBytes: 815 });
}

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
