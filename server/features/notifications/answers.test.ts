import { expect, test } from "vitest";
import { EncryptionKeys } from "../../core/security/encryption-keys.ts";
import { AnswerLinks } from "./requests/answer-links.ts";
import { linksIn, notifiedPerson } from "./testing/notified-person.ts";

test("a link in an email shows everything, answers once the person confirms, and never grants a permission", async () => {
  const { gateway, client, mails, ask } = await notifiedPerson();
  const { sessionId, request } = await ask();
  await expect.poll(() => mails.messages.length).toBe(1);
  const links = linksIn(mails.messages[0]);
  expect([...links.keys()]).toEqual(["Do not run it", "See everything"]);
  expect(links.get("See everything")).toBe(`https://gateway.example/s/${sessionId}`);
  const { pathname, search } = new URL(links.get("Do not run it") ?? "");

  const page = await fetch(`${gateway.url}${pathname}${search}`);
  const html = await page.text();
  expect([page.status, page.headers.get("cache-control")]).toEqual([200, "no-store"]);
  expect(html).toContain("node hello.mjs");
  expect(html).toContain(">Do not run it</button>");
  const send = (path: string, form: Record<string, string>) =>
    fetch(`${gateway.url}${path}`, { method: "POST", body: new URLSearchParams(form) });
  const allowed = request.options.findIndex(({ kind }) => kind.startsWith("allow"));
  expect((await send(pathname, { choice: String(allowed) })).status).toBe(400);
  expect((await send(pathname, {})).status).toBe(400);
  expect((await send(`${pathname}x`, { choice: "0" })).status).toBe(404);
  // None of this has answered.
  expect(client.heard.some(({ type }) => type === "approval_resolved")).toBe(false);

  const choice = new URLSearchParams(search).get("choice") ?? "";
  const answered = await send(pathname, { choice });
  expect([answered.status, await answered.text()]).toEqual([200, expect.stringContaining("The agent has your answer")]);
  expect(await client.next("approval_resolved")).toMatchObject({ approved: false, userId: "ada" });
  expect(await (await fetch(`${gateway.url}${pathname}`)).text()).toContain("Nothing is left to answer");
  expect((await send(pathname, { choice })).status).toBe(404);
});

test("a link answers nothing for a viewer, and shows nothing to somebody who may not read sessions any more", async () => {
  const { gateway, client, mails, ask } = await notifiedPerson();
  const { request } = await ask();
  await expect.poll(() => mails.messages.length).toBe(1);
  const { pathname, search } = new URL(linksIn(mails.messages[0]).get("Do not run it") ?? "");
  await client.request({ type: "manage_members", action: "add", userId: "bob", role: "owner" }, "member_list");
  const body = { permissions: ["member:read"] };
  expect((await gateway.request("PUT", "/api/v1/roles/keeper", { token: "acme~bob", body })).status).toBe(201);
  const bob = await gateway.connect("acme~bob");
  await bob.request({ type: "manage_members", action: "set_role", userId: "ada", role: "viewer" }, "member_list");
  expect((await fetch(`${gateway.url}${pathname}${search}`, { method: "POST", body: new URLSearchParams(search) })).status).toBe(403);
  expect(await (await fetch(`${gateway.url}${pathname}`)).text()).toContain("node hello.mjs");
  await bob.request({ type: "manage_members", action: "set_role", userId: "ada", customRole: "keeper" }, "member_list");
  const page = await fetch(`${gateway.url}${pathname}`);
  expect(page.status).toBe(404);
  expect(await page.text()).not.toContain(request.title ?? "hello.mjs");
  expect((await fetch(`${gateway.url}${pathname}`, { method: "POST", body: new URLSearchParams({ choice: "0" }) })).status).toBe(404);
});

test("a link is valid for 24 hours, and only if the gateway has signed it", async () => {
  let now = Date.UTC(2030, 0, 1);
  const keys = new EncryptionKeys([{ id: "k", value: Buffer.alloc(32, 1).toString("base64") }], "/nowhere");
  const others = new EncryptionKeys([{ id: "k", value: Buffer.alloc(32, 2).toString("base64") }], "/nowhere");
  const links = new AnswerLinks(keys, () => now);
  const target = { tenantId: "acme", itemId: "i" };
  const token = await links.sign(target);
  expect(await new AnswerLinks(others, () => now).read(token)).toBeNull();
  expect(await links.read("x")).toBeNull();
  now += 24 * 60 * 60 * 1000 - 1000;
  expect(await links.read(token)).toEqual(target);
  now += 1000;
  expect(await links.read(token)).toBeNull();
});
