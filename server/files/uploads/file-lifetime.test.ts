import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { JournalEntry, UploadedFile } from "../../../generated/gateway/types.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { namesIn } from "../../core/util/files.ts";
import { ADA, FilesUser, hashOf, startFilesGateway } from "./testing/files-gateway.ts";

const statusOf = async (url: string) => (await fetch(url, { method: "HEAD" })).status;

test("a deleted file can be restored until its time is over, by its uploader and by managers", async () => {
  const { ada, member, clock } = await startFilesGateway();
  const [max, eve] = [await member("max", "member"), await member("eve", "member")];
  const { id, expiresAt } = (await max.post("a")).body;
  expect(expiresAt).toBeUndefined();
  await max.ask("DELETE", `/files/${id}`);
  const times = { deletedAt: new Date(clock.now).toISOString(), expiresAt: new Date(clock.now + LIMITS.deletedFileTime).toISOString() };
  const lists = await Promise.all([max, ada, eve].map((user) => user.list("?deleted=true")));
  expect([await ada.list(), ...lists]).toMatchObject([[], [{ id, ...times }], [{ id }], []]);
  const restore = (user: FilesUser) => user.ask<UploadedFile>("POST", `/files/${id}/restore`);
  expect([(await restore(eve)).status, (await eve.ask("DELETE", `/files/${id}?permanent=true`)).status]).toEqual([403, 403]);
  clock.now += LIMITS.deletedFileTime;
  const [restored, again] = [await restore(max), await restore(ada)];
  const read = await eve.ask<UploadedFile>("GET", `/files/${id}`);
  expect(read.body).not.toHaveProperty("expiresAt");
  for (const { body, headers } of [restored, again]) expect([body, headers.get("etag")]).toEqual([read.body, read.headers.get("etag")]);
  expect((await eve.content(id)).bytes.toString()).toBe("a");
  await ada.ask("DELETE", `/files/${id}`);
  clock.now += LIMITS.deletedFileTime + 1;
  expect([(await restore(max)).status, await max.list("?deleted=true")]).toEqual([404, []]);
  const { items } = (await ada.ask<{ items: JournalEntry[] }>("GET", "/journal?type=file.")).body;
  expect(items.map(({ type }) => type).sort()).toEqual(["file.deleted", "file.deleted", "file.restored", "file.uploaded"]);
});

test("files, deleted files and unfinished uploads fill the quota to its last byte, which the operator can cap", async () => {
  const { gateway, ada } = await startFilesGateway({ config: { maxFileQuota: 12 } });
  const setQuota = async (bytes: unknown) => (await ada.ask("PATCH", "/settings", { settings: { "files.quotaBytes": bytes } })).status;
  expect([await setQuota(-1), await setQuota("10"), await setQuota(100), (await ada.usage()).quotaBytes]).toEqual([400, 400, 200, 12]);
  await setQuota(10);
  const deleted = await ada.upload("1234");
  await ada.ask("DELETE", `/files/${deleted}`);
  const { id } = (await ada.begin(3)).body;
  const refused = await ada.post("abcd");
  expect([refused.status, refused.body.code, (await ada.begin(4)).body.code]).toEqual([413, "QUOTA_EXCEEDED", "QUOTA_EXCEEDED"]);
  expect(refused.body.detail).toContain("only 3 of the tenant's 10 bytes are free");
  await ada.upload("abc");
  expect(await ada.usage()).toMatchObject({ quotaBytes: 10, usedBytes: 10, deletedBytes: 4, reservedBytes: 3, files: 1 });
  expect((await new FilesUser(gateway.url, "other~eve").usage()).usedBytes).toBe(0);
  // A reservation holds, also under a lower quota.
  await setQuota(0);
  expect((await ada.append(id, 0, "xyz")).status).toBe(204);
  await ada.ask("DELETE", `/files/${deleted}?permanent=true`);
  expect(await ada.usage()).toMatchObject({ quotaBytes: 0, usedBytes: 6, deletedBytes: 0, reservedBytes: 0, files: 2 });
  expect((await ada.ask("POST", `/files/${deleted}/restore`)).status).toBe(404);
});

test("uploads at the same time never exceed the quota, and those that lose leave no content", async () => {
  const { gateway, ada } = await startFilesGateway({ config: { maxFileQuota: 10 } });
  await ada.list();
  const contents = Array.from({ length: 16 }, (_, index) => `c${index + 10}`);
  const answers = await Promise.all(contents.map((content, index) => (index < 12 ? ada.post(content) : ada.begin(3))));
  expect(answers.map(({ status }) => status).sort()).toEqual([201, 201, 201, ...Array(13).fill(413)]);
  const layout = new Layout(gateway.dataDir);
  const folders = await namesIn(layout.objects("acme"));
  const objects = await Promise.all(folders.map((folder) => namesIn(`${layout.objects("acme")}/${folder}`)));
  expect(objects.flat().sort()).toEqual((await ada.list()).map(({ hash }) => hash).sort());
});

test("a link works without a token until it expires, and not while its file is deleted or if it was altered", async () => {
  const { gateway, ada, clock } = await startFilesGateway();
  const [id, other] = [await ada.upload("<script>", "a.html"), await ada.upload("other")];
  const { url, token, expiresAt } = await ada.sign(id, { expiresInSeconds: 60 });
  expect(Date.parse(expiresAt)).toBe((Math.floor(clock.now / 1000) + 60) * 1000);
  const response = await fetch(url);
  const headers = ["etag", "x-content-type-options", "referrer-policy"].map((name) => response.headers.get(name));
  expect([await response.text(), ...headers]).toEqual(["<script>", `"${hashOf("<script>")}"`, "nosniff", "no-referrer"]);
  const [head, claims = "", signature] = token.split(".");
  const altered = Buffer.from(Buffer.from(claims, "base64url").toString().replace(id, other)).toString("base64url");
  for (const wrong of [`${head}.${altered}.${signature}`, `${head}.${claims}.`, "a", "%00", "e30.e30.e30"]) {
    expect(await statusOf(url.replace(token, wrong)), wrong).toBe(403);
  }
  expect((await gateway.request("GET", `/answer/${token}`)).ok).toBe(false);
  await ada.ask("DELETE", `/files/${id}`);
  expect(await statusOf(url)).toBe(404);
  await ada.ask("POST", `/files/${id}/restore`);
  clock.now = Date.parse(expiresAt) - 1;
  expect(await statusOf(url)).toBe(200);
  clock.now++;
  expect(await statusOf(url)).toBe(403);
});

test("a link ends with the access of its signer", async () => {
  const { gateway, ada, member } = await startFilesGateway();
  const id = await ada.upload("a");
  const byMember = (await (await member("vera", "viewer")).sign(id)).url;
  const key = (await ada.ask<{ id: string; key: string }>("POST", "/api-keys", { name: "CI", permissions: ["file:read"] })).body;
  const byKey = (await new FilesUser(gateway.url, key.key).sign(id)).url;
  expect([await statusOf(byMember), await statusOf(byKey)]).toEqual([200, 200]);
  await (await gateway.connect(ADA)).request({ type: "manage_members", action: "remove", userId: "vera" }, "member_list");
  await ada.ask("DELETE", `/api-keys/${key.id}`);
  expect([await statusOf(byMember), await statusOf(byKey)]).toEqual([403, 403]);
});
