import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import type { Permission } from "../../../generated/gateway/types.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { Member, type Membership } from "../../core/request/membership.ts";
import { keyWithout, memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import { openTestStorage, registerSession } from "../../core/storage/testing/test-storage.ts";
import { FileLinks } from "./file-links.ts";
import { fileReader, PRIVACY } from "./file-privacy.ts";
import { AUDITED_FILE_NAME, insertion, type NewFileRow } from "./file-rows.ts";
import { FilesOperations } from "./files-operations.ts";
import { ResumableUploads } from "./resumable-uploads.ts";
import { metadata } from "./testing/files-gateway.ts";
import { readMetadata } from "./tus-protocol.ts";
import { Uploads } from "./uploads.ts";
import { UploadsOperations } from "./uploads-operations.ts";

const ACME = { kind: "registry", tenantId: "acme" } as const;
const NOW = 1000;
const [ADA, DAN, EVE] = [
  new Member("ada", "acme", "", "owner"),
  new Member("dan", "acme", "", "admin"),
  new Member("eve", "acme", "", "member"),
];

const callOf = (membership: Membership) =>
  stub({ membership, actor: BY_GATEWAY, storeResponse: () => [], http: { gatewayUrl: "https://gateway.example" } });

/** Stores files of `bob` by their IDs. Of the sessions of `ada`, the tenant sees `open`; `bob` is invited to `secret` and `gone`. */
async function stored(files: Record<string, Partial<NewFileRow>>) {
  const { storage } = await openTestStorage();
  const uploads = new Uploads({ storage, quotaOf: async () => Number.MAX_SAFE_INTEGER, logger: testLog(), now: () => NOW });
  const run = (sql: string) => uploads.transact("acme", [{ sql, params: [] }]);
  for (const id of ["open", "secret", "gone"]) await registerSession(storage, "acme", id);
  await run(`UPDATE sessions SET visibility = 'private', members = '["bob"]' WHERE id <> 'open'`);
  const usual = { mime_type: "text/plain", size: 1, hash: "h", created_by: "bob", created_at: 1, is_private: 0, is_counted: 1 };
  const times = { used_at: null, deleted_at: null, expires_at: null };
  const rows = Object.entries(files).map(([id, fields]) => ({ id, name: `${id}.txt`, ...usual, ...times, ...fields }));
  await uploads.transact(
    "acme",
    rows.flatMap((row) => insertion(BY_GATEWAY, row)),
  );
  const operations = new FilesOperations(uploads, stub({ sign: pass }));
  const listedFor = async (membership: Membership) =>
    (await operations.list(stub({ limit: 50 }), callOf(membership))).body.items
      .map(({ name }) => name)
      .reverse()
      .join(" ");
  const use = async (id: string, sessionId: string, userId = "bob") => (await uploads.use("acme", id, { userId, sessionId })) !== null;
  return { storage, uploads, operations, run, listedFor, use };
}

test("an archive of a tenant needs the permission for each of its parts, and one of sessions needs session:read", () => {
  expect([fileReader(memberWithout("file:manage")).upTo, fileReader(memberWithout("session:read")).upTo]).toEqual(["tenant", "none"]);
  for (const part of ["file", "config", "project", "skill", "automation", "room", "member", "credential"] as const) {
    expect(fileReader(memberWithout(`${part}:read`)), part).toEqual({ userId: "bob", upTo: "sessions" });
  }
});

test("private files are their creator's, and managers list those that take quota and belong to no session", async () => {
  const { storage, uploads, operations, run, listedFor, use } = await stored({
    plain: {},
    draft: { is_private: PRIVACY.draft },
    import: { is_private: PRIVACY.sessions },
    export: { is_private: PRIVACY.tenant, is_counted: 0 },
    attached: {},
    left: {},
    deleted: { deleted_at: 2 },
    expired: { expires_at: NOW },
  });
  await use("attached", "secret");
  await use("left", "gone");
  await run("DELETE FROM sessions WHERE id = 'gone'");
  expect(await listedFor(memberWithout())).toBe("plain.txt draft.txt import.txt export.txt attached.txt left.txt");
  expect(await listedFor(memberWithout("room:read"))).toBe("plain.txt draft.txt import.txt attached.txt left.txt");
  expect(await listedFor(memberWithout("session:read", "file:manage"))).toBe("plain.txt draft.txt attached.txt left.txt");
  expect(await listedFor(ADA)).toBe("plain.txt import.txt attached.txt left.txt");
  expect(await listedFor(DAN)).toBe("plain.txt import.txt left");
  expect(await listedFor(EVE)).toBe("plain.txt");
  expect((await uploads.list("acme", 100, 50)).map(({ file }) => file.id)).toEqual(["plain"]);
  const named = await storage.query<{ id: string }>(ACME, `SELECT id FROM files WHERE ${AUDITED_FILE_NAME} = '' ORDER BY number`, []);
  expect(named.map(({ id }) => id)).toEqual(["draft", "attached", "left"]);

  const outcomes = (name: "read" | "content" | "sign" | "delete" | "restore", ids: string[]) =>
    Promise.all(ids.map((fileId) => outcomeOf(() => operations[name](stub({ fileId, body: {} }), callOf(DAN)))));
  const notFound = (ids: string[]) => ids.map(() => "FILE_NOT_FOUND: File not found.");
  const [hidden, listed] = [
    ["draft", "export", "attached", "expired"],
    ["import", "left", "deleted"],
  ];
  for (const name of ["read", "content", "sign"] as const) {
    expect(await outcomes(name, [...hidden, ...listed]), name).toEqual(notFound([...hidden, ...listed]));
  }
  for (const name of ["delete", "restore"] as const) expect(await outcomes(name, hidden), name).toEqual(notFound(hidden));
});

test("only its uploader hides a file, by its first use, and a session of the tenant shows it again", async () => {
  const { listedFor, use } = await stored({ fresh: {}, kept: { used_at: 1 }, others: {}, shown: {}, draft: { is_private: PRIVACY.draft } });
  for (const sessionId of ["secret", "gone", "secret"]) {
    for (const id of ["fresh", "kept", "shown", "draft"]) expect(await use(id, sessionId), id).toBe(true);
    await use("others", sessionId, "ada");
  }
  expect(await use("shown", "open", "eve")).toBe(false);
  expect(await use("shown", "open", "ada")).toBe(true);
  expect(await listedFor(EVE)).toBe("kept.txt others.txt shown.txt");
  expect(await listedFor(ADA)).toBe("fresh.txt kept.txt others.txt shown.txt draft.txt");
});

test("a prompt gets no archive, deleted file or draft of somebody else", async () => {
  const { listedFor, use } = await stored({
    archive: { is_private: PRIVACY.sessions },
    deleted: { deleted_at: 2 },
    draft: { is_private: PRIVACY.draft },
  });
  expect([await use("archive", "open"), await use("deleted", "open"), await use("draft", "open", "eve")]).toEqual([false, false, false]);
  expect(await listedFor(EVE)).toBe("");
});

test("a link is recorded, serves only what its signer may read now, and ends with the tenant's suspension", async () => {
  const { storage, uploads } = await stored({ plain: {}, draft: { is_private: PRIVACY.draft } });
  const state = { permissions: ["file:read"] as Permission[], isSuspended: false };
  const links = new FileLinks({
    uploads: stub({
      find: uploads.find.bind(uploads),
      transact: uploads.transact.bind(uploads),
      objects: { open: async () => [Buffer.from("a")] },
    }),
    tokens: stub({
      sign: async (claims: object, seconds: number) => ({ token: JSON.stringify(claims), expiresAt: seconds * 1000 }),
      read: async (token: string) => JSON.parse(token),
    }),
    gate: {
      check() {
        if (state.isSuspended) throw new GatewayError("TENANT_SUSPENDED", "Suspended.");
      },
    },
    gateways: { sync: async () => undefined },
    permissionsOf: async () => state.permissions,
  });
  const { token, expiresAt } = await links.sign(callOf(keyWithout(memberWithout())), "draft", 60);
  expect(JSON.parse(token)).toEqual({ tenantId: "acme", userId: "bob", keyId: "key", fileId: "draft" });
  const entries = await storage.query(ACME, "SELECT subject, data FROM journal WHERE type = 'file.signed' AND change IS NOT NULL", []);
  expect(entries).toEqual([{ subject: "files/draft", data: JSON.stringify({ expiresAt }) }]);
  const content = (given = token) => links.content({ token: given }, callOf(EVE));
  const bytesOf = (response: object) => text((response as { body: AsyncIterable<Uint8Array> }).body);
  expect(await bytesOf(await content())).toBe("a");
  await expect(content(token.replace("bob", "eve"))).rejects.toMatchObject({ code: "FILE_NOT_FOUND" });
  const begun = await content();
  state.permissions = ["session:read", "file:write"];
  await expect(content()).rejects.toMatchObject({ code: "FORBIDDEN" });
  state.isSuspended = true;
  await expect(content()).rejects.toMatchObject({ code: "TENANT_SUSPENDED" });
  await expect(bytesOf(begun)).rejects.toMatchObject({ code: "TENANT_SUSPENDED" });
});

test("the purpose of an upload decides who sees its file and whether it is kept, and a draft cannot be kept", async () => {
  const { storage, uploads, operations } = await stored({});
  const resumable = new ResumableUploads(storage, uploads, () => NOW);
  const declared = (values: Record<string, string>) => readMetadata(metadata(values)["upload-metadata"]);
  const purposes: [Record<string, string>, Partial<NewFileRow>][] = [
    [{}, { is_private: PRIVACY.none, used_at: 0 }],
    [{ keep: "true" }, { is_private: PRIVACY.none, used_at: NOW }],
    [{ purpose: "draft" }, { is_private: PRIVACY.draft, used_at: null }],
    [{ purpose: "import" }, { is_private: PRIVACY.sessions, used_at: NOW }],
  ];
  for (const [values, expected] of purposes) {
    const { id } = await resumable.create(callOf(EVE), 0, declared(values), () => []);
    expect(await uploads.row("acme", id)).toMatchObject({ ...expected, created_by: "eve", is_counted: 1 });
  }
  expect(() => declared({ purpose: "draft", keep: "true" })).toThrow("Upload-Metadata must");
  expect(await outcomeOf(() => operations.create(stub({ body: [], draft: true, keep: true }), callOf(EVE)))).toMatch(/^INVALID_MESSAGE/);

  const { id: uploadId } = await resumable.create(callOf(EVE), 5, declared({}), () => []);
  const tus = new UploadsOperations(stub({ read: resumable.read.bind(resumable), list: resumable.list.bind(resumable), append: pass }));
  const append = stub({ uploadId, body: { contentType: "application/offset+octet-stream" } });
  expect(await outcomeOf(() => tus.append(append, callOf(ADA)))).toMatch(/^NOT_FOUND/);
  expect(await outcomeOf(() => tus.append(append, callOf(EVE)))).toBe("passed");
  expect((await tus.list(stub({ all: false, limit: 5 }), callOf(ADA))).body.items).toEqual([]);
  expect(await outcomeOf(() => tus.list(stub({ all: true, limit: 5 }), callOf(memberWithout("file:manage"))))).toMatch(/^FORBIDDEN/);
});
