import { expect, onTestFinished, test } from "vitest";
import { readObjects } from "../../../core/config/objects.ts";
import { startS3Server } from "../../../files/uploads/testing/s3-server.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { backupOf, restored } from "./testing/backup-commands.ts";

test("uploads in a bucket are in the archive, and are restored with another bucket or without one", async () => {
  const { newBucketUrl, stop } = await startS3Server();
  onTestFinished(stop);
  const env = { OBJECTS_URL: await newBucketUrl() };
  const { url, dataDir } = await startTestGateway({ env });
  const body = new FormData();
  body.set("file", new Blob(["content"]), "a.txt");
  await fetch(`${url}/api/v1/files`, { method: "POST", body });
  const { items } = (await (await fetch(`${url}/api/v1/files`)).json()) as { items: { id: string }[] };
  expect((await backupOf(dataDir)).manifest.problems).toEqual([expect.stringContaining("set OBJECTS_URL")]);
  const { file, manifest } = await backupOf(dataDir, { bucket: readObjects(env, []).bucket });
  expect(manifest.problems).toEqual([]);
  for (const variables of [{}, { OBJECTS_URL: await newBucketUrl() }]) {
    const second = await startTestGateway({ dataDir: (await restored(file)).dataDir, env: variables });
    expect(await (await second.request("GET", `/api/v1/files/${items[0]?.id}/content`)).text()).toBe("content");
  }
  await stop();
  await expect(backupOf(dataDir, { bucket: readObjects(env, []).bucket })).rejects.toThrow("The bucket cannot be read");
});
