import { expect, test } from "vitest";
import { readConfig } from "../../core/config/environment.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

test("no gateway of a cluster creates a preview, or accepts a domain for them", async () => {
  const cluster = await startTestCluster();
  const [owner, other] = [await cluster.start(), await cluster.start()];
  const sessionId = await (await owner.connect()).createSession();
  for (const gateway of [owner, other]) {
    for (const body of [{ port: 5173 }, { path: "index.html" }]) {
      const response = await gateway.request("POST", `/api/v1/sessions/${sessionId}/previews`, { body });
      expect(await response.json()).toMatchObject({ status: 409, code: "INVALID_STATE", detail: expect.stringContaining("cluster") });
    }
  }
  expect(() => readConfig({ ...cluster.env, PREVIEW_DOMAIN: "previews.example" })).toThrow("a cluster has no previews");
});
