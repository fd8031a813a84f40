import { cpSync } from "node:fs";
import { expect, test } from "vitest";
import { Layout } from "../../server/core/storage/data-folder/layout.ts";
import { startTestGateway } from "../../server/test/fixtures/test-gateway.ts";
import { RELEASED } from "./releases.ts";

test("a session reports the loss that a backup has recorded in format 1", async () => {
  const first = await startTestGateway();
  const sessionId = await (await first.connect()).createSession();
  await first.close();
  cpSync(new URL("lost-files-1", RELEASED), new Layout(first.dataDir).session(sessionId), { recursive: true });
  const client = await (await startTestGateway({ dataDir: first.dataDir })).connect();
  await client.join(sessionId, { afterSeq: 0 });
  expect(await client.next("files_lost")).toMatchObject({ afterSeq: 1, storedAt: 1_798_000_000_000 });
});
