import { expect, onTestFinished, test } from "vitest";
import { hideUser } from "../../../../scripts/test/another-user.ts";
import { Layout } from "../../../../server/core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../../../../server/test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../../../server/test/fixtures/test-gateway.ts";
import { ownerKey } from "../../../../server/transports/http/owner-gate.ts";
import { ConfigClient } from "../config/config-client.ts";
import { DiminuendoClient } from "../gateway/client.ts";

test("the key of a gateway in dev mode works as the token of an unknown user", async () => {
  const dataDir = await temporaryFolder();
  const { url } = await startTestGateway({ dataDir });
  hideUser(url);
  const options = { url, token: await ownerKey(new Layout(dataDir)) };
  for (const client of [new DiminuendoClient(options), new ConfigClient(options)]) {
    onTestFinished(() => client.close());
    await client.connect();
    expect(client.state).toBe("open");
  }
});
