import { readdir } from "node:fs/promises";
import { request } from "node:http";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Upload } from "../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { until } from "../../test/fixtures/concordance-process.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { startTestGateway, type TestGateway } from "../../test/fixtures/test-gateway.ts";
import { FilesUser } from "./testing/files-gateway.ts";

const ADA = "acme~ada";

function formOf(...files: [name: string, content: string | Uint8Array<ArrayBuffer>, type?: string][]): FormData {
  const form = new FormData();
  for (const [name, content, type = ""] of files) form.append("file", new File([content], name, { type }));
  return form;
}

async function post(gateway: TestGateway, body: BodyInit, { token = ADA, headers = {} } = {}) {
  const response = await fetch(`${gateway.url}/api/v1/files`, {
    method: "POST",
    headers: { authorization: `Bearer ${token}`, ...headers },
    body,
    ...({ duplex: "half" } as object),
  });
  return { status: response.status, headers: response.headers, body: (await response.json()) as Upload & { code?: string } };
}

async function upload(gateway: TestGateway, name: string, content: string | Uint8Array<ArrayBuffer>, token = ADA): Promise<Upload> {
  const { status, body } = await post(gateway, formOf([name, content]), { token });
  expect(status).toBe(201);
  return body;
}

const get = (gateway: TestGateway, path: string, headers: Record<string, string> = {}, token = ADA) =>
  gateway.request("GET", `/api/v1/files${path}`, { token, headers });

test("an uploaded file has its name, type, size and hash, and is downloaded as it was", async () => {
  const gateway = await useGateway({ withTokens: true });
  const { status, headers, body } = await post(gateway, formOf(["Grüße 1.txt", "hello"], ["a.bin", new Uint8Array([0, 255])]));
  expect(status).toBe(201);
  expect(headers.get("location")).toBe(`/api/v1/files/${body.id}`);
  expect(body.items).toMatchObject([
    { id: body.id, name: "Grüße 1.txt", mimeType: "text/plain", size: 5, createdBy: "ada" },
    { name: "a.bin", mimeType: "application/octet-stream", size: 2 },
  ]);
  const { items, ...first } = body;
  expect(await (await get(gateway, `/${body.id}`)).json()).toEqual(first);
  expect(await (await get(gateway, `/${body.id}/content`)).text()).toBe("hello");
  const listed = (await (await get(gateway, "?limit=1")).json()) as { items: unknown[]; nextCursor: string };
  expect(listed.items).toEqual([items[1]]);
  expect(await (await get(gateway, `?cursor=${listed.nextCursor}`)).json()).toEqual({ items: [items[0]], nextCursor: null });
});

test("a browser runs nothing that is in a file", async () => {
  const gateway = await useGateway({ withTokens: true });
  const { body } = await post(gateway, formOf(["page.html", "<script>alert(1)</script>", "text/html"]));
  const { headers } = await get(gateway, `/${body.id}/content`);
  expect(headers.get("content-disposition")).toBe("attachment; filename=\"page.html\"; filename*=UTF-8''page.html");
  expect(headers.get("x-content-type-options")).toBe("nosniff");
  expect(headers.get("content-security-policy")).toContain("sandbox");
});

test("parts of a file are returned by their ranges", async () => {
  const gateway = await useGateway({ withTokens: true });
  const { id, hash } = await upload(gateway, "digits.txt", "0123456789");
  const part = async (headers: Record<string, string>) => {
    const response = await get(gateway, `/${id}/content`, headers);
    return [response.status, response.headers.get("content-range"), response.headers.get("content-length"), await response.text()];
  };
  expect(await part({})).toEqual([200, null, "10", "0123456789"]);
  expect(await part({ range: "bytes=2-4" })).toEqual([206, "bytes 2-4/10", "3", "234"]);
  expect(await part({ range: "bytes=-3" })).toEqual([206, "bytes 7-9/10", "3", "789"]);
  expect(await part({ range: "bytes=0-1,5-6" })).toEqual([200, null, "10", "0123456789"]);
  expect(await part({ range: "bytes=2-4", "if-range": `"${hash}"` })).toEqual([206, "bytes 2-4/10", "3", "234"]);
  expect(await part({ range: "bytes=2-4", "if-range": '"other"' })).toEqual([200, null, "10", "0123456789"]);
  expect((await part({ range: "bytes=2-4", "if-none-match": `"${hash}"` }))[0]).toBe(304);
  const outside = await get(gateway, `/${id}/content`, { range: "bytes=10-" });
  expect([outside.status, outside.headers.get("content-range"), await outside.json()]).toMatchObject([
    416,
    "bytes */10",
    { code: "RANGE_NOT_SATISFIABLE" },
  ]);
  const head = await gateway.request("HEAD", `/api/v1/files/${id}/content`, { token: ADA });
  expect([head.status, head.headers.get("content-length"), await head.text()]).toEqual([200, "10", ""]);
});

test("files are those of their tenant, and of whom the role allows it", async () => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ withTokens: true, catalogue: agents.catalogue });
  const { id } = await upload(gateway, "a.txt", "a");
  const owner = await gateway.connect(ADA);
  for (const [userId, role] of [
    ["vera", "viewer"],
    ["max", "member"],
  ]) {
    await owner.request({ type: "manage_members", action: "add", userId, role }, "member_list");
  }
  const statuses = async (token: string) => {
    const responses = [get(gateway, `/${id}`, {}, token), get(gateway, `/${id}/content`, {}, token)];
    const removal = gateway.request("DELETE", `/api/v1/files/${id}`, { token });
    return (await Promise.all([...responses, removal])).map(({ status }) => status);
  };
  expect(await statuses("other~eve")).toEqual([404, 404, 404]);
  expect(await statuses("acme~vera")).toEqual([200, 200, 403]);
  expect(await statuses("acme~max")).toEqual([200, 200, 403]);
  expect((await post(gateway, formOf(["b.txt", "b"]), { token: "acme~vera" })).status).toBe(403);
  const own = await upload(gateway, "c.txt", "c", "acme~max");
  expect((await gateway.request("DELETE", `/api/v1/files/${own.id}`, { token: "acme~max" })).status).toBe(204);
  expect((await gateway.request("DELETE", `/api/v1/files/${id}`, { token: ADA })).status).toBe(204);
  expect((await get(gateway, `/${id}`)).status).toBe(404);
  expect((await gateway.request("DELETE", `/api/v1/files/${id}`, { token: ADA })).status).toBe(404);
});

test("a body that is no form with files is rejected, and so are too many files", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const field = new FormData();
  field.append("file", "only text");
  const many = formOf(...Array.from({ length: LIMITS.uploadedFiles + 1 }, (_, index): [string, string] => [`${index}`, ""]));
  for (const body of [field, many, "{}", new URLSearchParams({ a: "b" })]) {
    expect(await post(gateway, body)).toMatchObject({ status: 400, body: { code: "INVALID_MESSAGE" } });
  }
  expect(await (await get(gateway, "")).json()).toEqual({ items: [], nextCursor: null });
  expect(await readdir(join(gateway.dataDir, "incoming"))).toEqual([]);
});

test("an upload whose connection is lost leaves nothing", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const incoming = () => readdir(join(gateway.dataDir, "incoming")).catch(() => []);
  const sending = request(`${gateway.url}/api/v1/files`, {
    method: "POST",
    headers: { authorization: `Bearer ${ADA}`, "content-type": "multipart/form-data; boundary=b", "content-length": "1000000" },
  });
  sending.on("error", () => undefined);
  sending.write('--b\r\nContent-Disposition: form-data; name="f"; filename="a"\r\n\r\nsome');
  await until("the upload has begun", async () => (await incoming()).length === 1);
  sending.destroy();
  await until("it was removed", async () => (await incoming()).length === 0);
  expect(await (await get(gateway, "")).json()).toEqual({ items: [], nextCursor: null });
});

test("an upload that is repeated with its key is stored once, and the key belongs to its files", async () => {
  const gateway = await useGateway({ withTokens: true });
  const headers = { "idempotency-key": "once" };
  const first = await post(gateway, formOf(["a.txt", "a"]), { headers });
  expect((await post(gateway, formOf(["a.txt", "a"]), { headers })).body).toEqual(first.body);
  expect(await post(gateway, formOf(["a.txt", "b"]), { headers })).toMatchObject({ status: 409, body: { code: "CONFLICT" } });
  expect(((await (await get(gateway, "")).json()) as { items: unknown[] }).items).toHaveLength(1);
});

test("a draft that no prompt has used is deleted after its time; a used one and an ordinary upload stay", async () => {
  const clock = { now: Date.now() };
  const first = await startTestGateway({ withTokens: true, now: () => clock.now });
  const draft = async (content: string) => (await new FilesUser(first.url, ADA).post(content, { query: "?draft=true" })).body;
  const [ordinary, unused, used] = [await upload(first, "ordinary.txt", "d"), await draft("a"), await draft("b")];
  expect(unused.expiresAt).toBe(new Date(clock.now + LIMITS.unusedUploadTime).toISOString());
  clock.now++;
  const younger = await draft("c");
  const session = await first.request("POST", "/api/v1/sessions", { token: ADA, body: { agentType: "echo" } });
  const turns = `/api/v1/sessions/${((await session.json()) as { id: string }).id}/turns`;
  const body = { text: "Read it", attachments: [{ fileId: used.id }] };
  expect((await first.request("POST", turns, { token: ADA, body })).status).toBe(202);
  await first.close();
  clock.now += LIMITS.unusedUploadTime;
  const second = await startTestGateway({ withTokens: true, dataDir: first.dataDir, now: () => clock.now });
  const statusOf = async ({ id }: { id: string }) => (await get(second, `/${id}`)).status;
  await until("the unused file is deleted", async () => (await statusOf(unused)) === 404);
  expect(await Promise.all([ordinary, used, younger].map(statusOf))).toEqual([200, 200, 200]);
});
