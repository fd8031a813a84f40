import { expect, test } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import type { TestGateway } from "../../test/fixtures/test-gateway.ts";

const CREDENTIALS = "/api/v1/credentials";
const PATH = `${CREDENTIALS}/GITLAB_TOKEN`;
const VALUE = "a-value-that-nobody-may-see";

async function call(gateway: TestGateway, method: string, path: string, options: Parameters<TestGateway["request"]>[2] = {}) {
  const response = await gateway.request(method, path, { token: "acme~ada", ...options });
  const text = await response.text();
  expect(text).not.toContain(VALUE);
  return { status: response.status, etag: response.headers.get("etag") ?? "", body: text === "" ? null : (JSON.parse(text) as unknown) };
}

test("a credential is stored, replaced, listed and deleted, and no answer or journal has its value", async () => {
  const gateway = await useGateway({ withTokens: true });
  const created = await call(gateway, "PUT", PATH, { body: { value: VALUE } });
  expect(created).toMatchObject({ status: 201, body: { name: "GITLAB_TOKEN", usedBy: [], updatedBy: "ada" } });
  expect(created.body).not.toHaveProperty("lastUsedAt");
  const replaced = await call(gateway, "PUT", PATH, { body: { value: `${VALUE}-2` }, headers: { "if-match": created.etag } });
  expect(replaced.status).toBe(200);
  expect(await call(gateway, "GET", PATH)).toEqual(replaced);
  expect((await call(gateway, "GET", CREDENTIALS)).body).toEqual({ items: [replaced.body], nextCursor: null });
  for (const method of ["PUT", "DELETE"]) {
    const late = await call(gateway, method, PATH, {
      ...(method === "PUT" && { body: { value: "late" } }),
      headers: { "if-match": created.etag },
    });
    expect(late).toMatchObject({ status: 409, body: { code: "VERSION_CONFLICT" } });
  }
  expect((await call(gateway, "DELETE", PATH)).status).toBe(204);
  expect((await call(gateway, "DELETE", PATH)).status).toBe(404);
  expect((await call(gateway, "PUT", PATH, { body: { value: "late" }, headers: { "if-match": "*" } })).status).toBe(409);
  const audit = async () => (await call(gateway, "GET", "/api/v1/audit")).body as { items: { type: string }[] };
  await expect.poll(async () => (await audit()).items[0]?.type).toBe("credential.deleted");
  const entries = (await audit()).items.filter(({ type }) => type.startsWith("credential."));
  expect(entries).toMatchObject([
    { type: "credential.deleted", subject: "credentials/GITLAB_TOKEN", actor: "user:ada", before: {}, after: null },
    { type: "credential.changed", before: {}, after: {} },
    { type: "credential.changed", before: null, after: {} },
  ]);
});

test("a value with a null character is rejected, because no environment can have it", async () => {
  const gateway = await useGateway({ withTokens: true });
  const { status, body } = await call(gateway, "PUT", PATH, { body: { value: "a\0b" } });
  expect({ status, body }).toMatchObject({ status: 400, body: { code: "INVALID_MESSAGE", details: [{ path: "/body/value" }] } });
  expect((await call(gateway, "GET", PATH)).status).toBe(404);
});

test("an agent does not start without the credentials of its catalogue entry, and receives new values with its next start", async () => {
  const agents = new ScriptedAgents(["GITLAB_TOKEN"]);
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const client = await gateway.connect("acme~ada");
  const started = async () => {
    const sessionId = await client.createSession("scripted");
    await client.join(sessionId);
    return client.runTurn(sessionId, "go");
  };
  expect(await started()).toMatchObject({ code: "AGENT_UNAVAILABLE", message: expect.stringContaining("GITLAB_TOKEN") });
  expect(agents.started).toBe(0);
  for (const value of [VALUE, `${VALUE}-2`]) {
    await call(gateway, "PUT", PATH, { body: { value } });
    const ended = started();
    const turn = await agents.next();
    expect(agents.context?.launchSettings).toMatchObject({ environment: { GITLAB_TOKEN: value }, secrets: [value] });
    turn.complete();
    expect((await ended).type).toBe("turn_complete");
  }
  const used = async () => (await call(gateway, "GET", PATH)).body;
  await expect.poll(used).toMatchObject({ usedBy: ["agents/scripted"], lastUsedAt: expect.any(String) });
});
