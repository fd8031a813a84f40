import { expect, test } from "vitest";
import type { BucketConfig } from "../../../config/objects.ts";
import { beginAppending, FilesUser, hashOf } from "../../../uploads/testing/files-gateway.ts";
import { startThreeGateways, statusesOf } from "./three-gateways.ts";

/** Defines the tests of uploads in a cluster. @param newBucket returns null for the shared folder */
export function testSharedFiles(newBucket: () => Promise<BucketConfig | null>): void {
  test("pieces of an upload may reach any gateway; shared content and the quota hold when gateways race", async () => {
    const { all } = await startThreeGateways({ config: { bucket: await newBucket(), maxFileQuota: 1000 } });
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
  });
}
