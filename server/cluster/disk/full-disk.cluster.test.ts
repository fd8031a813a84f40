import { expect, test, vi } from "vitest";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { until } from "../../test/fixtures/concordance-process.ts";
import { limitFiles } from "../../test/fixtures/file-limit.ts";
import { TestClient } from "../../test/fixtures/test-client.ts";
import { startTestCluster } from "../testing/test-cluster.ts";
import { FULL_DISK_TIMEOUT_FACTOR } from "./watch-disk.ts";

testWith("prlimit")(
  "a gateway with a full disk rejects writes, knows what others change, and continues its turn when there is room",
  async () => {
    const cluster = await startTestCluster();
    const [full, other] = await Promise.all([cluster.spawn(), cluster.start()]);
    const client = await TestClient.connect(full.url);
    const sessionId = await client.createSession("coding-agent");
    await client.join(sessionId);
    await client.request({ type: "run_turn", sessionId, text: "Write a greeting" }, "ack");
    const { requestId } = await client.next("permission_requested");
    const created = await other.request("POST", "/api/v1/api-keys", { body: { name: "Key", permissions: ["session:read"] } });
    const { id, key } = (await created.json()) as { id: string; key: string };
    const statusWithKey = async () => (await fetch(`${full.url}/api/v1/sessions`, { headers: { authorization: `Bearer ${key}` } })).status;
    const idsAt = async ({ url }: { url: string }) => {
      const { items } = (await (await fetch(`${url}/api/v1/sessions`)).json()) as { items: { id: string }[] };
      return items.map((session) => session.id).sort();
    };
    const isReady = async () => (await fetch(`${full.url}/ready`)).ok;
    expect(await statusWithKey()).toBe(200);

    limitFiles(full.pid, 1);
    const refusal = await client.request({ type: "create_session", agentType: "echo" }, "error");
    expect(refusal).toMatchObject({ code: "INTERNAL", message: "The gateway's disk is full. Nothing was changed. Retry later." });
    expect(await isReady()).toBe(false);
    client.send({ type: "answer_question", sessionId, requestId, dismissed: true });
    expect(await client.next("error")).toMatchObject({ code: "INTERNAL" });
    const elsewhere = await (await other.connect()).createSession("echo");
    expect((await other.request("DELETE", `/api/v1/api-keys/${id}`)).status).toBe(204);
    const both = [sessionId, elsewhere].sort();
    expect([await idsAt(full), await idsAt(other), await statusWithKey()]).toEqual([both, both, 401]);

    limitFiles(full.pid, "unlimited");
    await client.next("approval_resolved");
    await client.request({ type: "stop_turn", sessionId }, "ack");
    await client.next("turn_stopped");
    await until("the gateway is ready", isReady);
    const all = [...both, await client.createSession("echo")].sort();
    expect([await idsAt(full), await idsAt(other), await statusWithKey()]).toEqual([all, all, 401]);
    const logAt = async ({ url }: { url: string }) => (await fetch(`${url}/api/v1/sessions/${sessionId}/events`)).json();
    expect(await logAt(other)).toEqual(await logAt(full));
    expect(await cluster.query("SELECT FROM gateways WHERE gone")).toEqual([]);
  },
);

test("a gateway whose disk stays full leaves, but only if another one has room; it takes nothing over meanwhile", async () => {
  const cluster = await startTestCluster();
  const { storage, fence, config, membership, adoption, claims } = (await cluster.start()).cluster;
  const close = vi.spyOn(fence, "close").mockReturnValue();
  const fullMs = vi.spyOn(storage.disk, "fullMs", "get").mockReturnValue(FULL_DISK_TIMEOUT_FACTOR * config.takeoverMs + 1);
  const check = vi.spyOn(storage.disk, "check").mockRejectedValue(new StorageError("full", "The disk is full."));
  const nextLook = () => {
    const before = fullMs.mock.calls.length;
    return until("the gateway has looked for room", async () => fullMs.mock.calls.length >= before + 2);
  };
  await nextLook();
  fullMs.mockReturnValue(FULL_DISK_TIMEOUT_FACTOR * config.takeoverMs);
  const lost = await cluster.start();
  const key = `session/${await (await lost.connect()).createSession()}`;
  await nextLook();
  await cluster.declareGone(lost);
  await membership.refresh();
  await adoption.run();
  expect(claims.keys).not.toContain(key);
  const other = await cluster.start();
  await until("the gateway with room has taken over", async () => [...other.cluster.claims.keys].includes(key));

  const checkOfOther = vi.spyOn(other.cluster.storage.disk, "check").mockRejectedValue(new StorageError("full", "The disk is full."));
  fullMs.mockReturnValue(FULL_DISK_TIMEOUT_FACTOR * config.takeoverMs + 1);
  await nextLook();
  await nextLook();
  expect(close).not.toHaveBeenCalled();
  checkOfOther.mockRestore();
  await until("the gateway leaves", async () => close.mock.calls.length > 0);
  expect(close).toHaveBeenCalledWith("the disk stays full", expect.any(StorageError));
  check.mockRestore();
});
