import { mkdir, readdir, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { Member } from "../../../core/request/membership.ts";
import { NO_ROLE } from "../../../core/request/role-grant.ts";
import { memberWithout, outcomeOf, stub } from "../../../core/request/testing/access-checks.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { callOf, openPeople } from "../testing/test-people.ts";
import { KeyFiles } from "./key-files.ts";

const WITHOUT_RIGHTS = new Member("ada", "acme", "", NO_ROLE);
const iso = (time: number) => new Date(time).toISOString();

async function open() {
  const opened = await openPeople();
  const keys = opened.people.operations.apiKeys;
  const create = async (fields: object = {}, call = callOf()) =>
    (await keys.create(stub({ body: { name: "CI", permissions: ["session:read"], ...fields } }), call)).body;
  const use = async (key: string, address = "192.0.2.1") => opened.people.apiKeys.authenticate(key, address);
  return { ...opened, keys, create, use };
}

test("a secret ends with its overlap or with the key, whichever is first, and only the last previous one counts", async () => {
  const { keys, create, use, clock, journal } = await open();
  const end = clock.now + 120_000;
  const { id: apiKeyId, key: first } = await create({ expiresAt: iso(end) });
  const rotate = async (overlapMinutes: number) => (await keys.rotate(stub({ apiKeyId, body: { overlapMinutes } }), callOf())).body.key;
  const second = await rotate(1);
  expect([(await use(first))?.expiresAt, (await use(second))?.expiresAt]).toEqual([end - 60_000, end]);
  await rotate(3);
  expect((await use(second))?.expiresAt).toBe(end);
  await expect(use(first)).rejects.toThrow("not valid");
  await rotate(0);
  const { body, headers } = await keys.read({ apiKeyId }, callOf());
  expect([body.previousExpiresAt, headers.etag]).toEqual([undefined, '"4"']);
  expect(await journal("api_key.rotated")).toHaveLength(3);
});

test("a change of a key keeps its other settings, and closes only what its earlier version has opened", async () => {
  const { people, keys, create, use, clock, journal } = await open();
  const settings = { permissions: ["audit:read"], allowedAddresses: ["192.0.2.1"], expiresAt: iso(clock.now + 60_000) };
  const { id: apiKeyId, key } = await create({ ...settings, permissions: ["audit:read", "audit:read"] });
  const other = await create();
  const [earlier, neighbour] = [await use(key), await use(other.key)];
  await keys.update(stub({ apiKeyId, body: { permissions: ["file:read"] } }), callOf());
  const closed = [earlier, neighbour, await use(key)].map((caller) => {
    const holder = { accessEnded: vi.fn() };
    people.access.hold(holder, stub({ ...caller, expiresAt: null }));
    return holder.accessEnded.mock.calls.length;
  });
  expect([closed, earlier?.membership.may("audit:read")]).toEqual([[1, 0, 0], false]);
  const changed = { ...settings, permissions: ["file:read"] };
  expect(await journal("api_key.changed")).toEqual([{ type: "api_key.changed", before: settings, after: changed }]);
  for (let count = 0; count <= LIMITS.authenticationAttempts; count++) {
    expect(await outcomeOf(() => use(key, "192.0.2.2"))).toMatch(/^FORBIDDEN/);
  }
  // Neither the expiry nor a permission that the owner has lost prevents another change.
  clock.now += 60_000;
  const renamed = await keys.update(stub({ apiKeyId, body: { name: "Old" } }), callOf(WITHOUT_RIGHTS));
  expect(renamed).toMatchObject({ headers: { etag: '"3"' }, body: { name: "Old", ...changed } });
  await keys.delete({ apiKeyId }, callOf());
  expect([await people.keyFiles.tenantOf(apiKeyId), await people.keyFiles.tenantOf(other.id)]).toEqual([null, "acme"]);
});

test("forgetting the keys of a member or a tenant leaves those of others", async () => {
  const { people, create, use, add } = await open();
  await add("bob", "member");
  await add("bob", "owner", null, "globex");
  const owners = [new Member("ada", "acme", "", "owner"), ...["acme", "globex"].map((id) => new Member("bob", id, "", "member"))];
  const callers = await Promise.all(owners.map(async (owner) => use((await create({}, callOf(owner))).key)));
  const reading = () => callers.map((caller) => caller?.membership.may("session:read"));
  await people.apiKeys.forgetOwner("acme", "bob");
  expect(reading()).toEqual([true, false, true]);
  await people.apiKeys.forgetOwner("acme");
  expect(reading()).toEqual([false, false, true]);
});

test("a key that is deleted while it is being checked is rejected, and one that could not be read is read again", async () => {
  const { people, keys, create, use } = await open();
  const { id: apiKeyId, key } = await create();
  vi.spyOn(people.keyFiles, "tenantOf").mockRejectedValueOnce(new Error("not now"));
  await expect(use(key)).rejects.toThrow("not now");
  vi.spyOn(people.members, "membership").mockImplementationOnce(async () => {
    await keys.delete({ apiKeyId }, callOf());
    return new Member("ada", "acme", "", "owner");
  });
  await expect(use(key)).rejects.toThrow("not valid");
});

test("a link has the permissions that its key and its member have now, and a key creates no tenant", async () => {
  const { people, storage, keys, create, use, clock, add } = await open();
  await add("bob", "viewer");
  const bob = callOf(new Member("bob", "acme", "", "member"));
  const { id, key } = await create({ permissions: ["file:read", "file:write"], expiresAt: iso(clock.now + 2) }, bob);
  const of = (keyId: string | null, userId = "bob", tenantId = "acme") => people.apiKeys.permissionsOf(stub({ tenantId, userId, keyId }));
  clock.now += 1;
  expect([await of(id), await of("unknown"), await of(null, "eve"), await of(null, "bob", "gone")]).toEqual([["file:read"], [], [], []]);
  expect(await of(null)).toContain("session:read");
  clock.now += 1;
  expect(await of(id)).toEqual([]);
  await people.keyFiles.add(id, "gone");
  await expect(use(key)).rejects.toThrow("not valid");
  expect(storage.hasRegistry("gone")).toBe(false);
  // Reading the members is not enough to see their keys.
  const reader = callOf(new Member("ada", "acme", "", memberWithout("member:write").grant));
  expect((await keys.list(stub({ limit: 10 }), reader)).body.items).toEqual([]);
  await expect(keys.read({ apiKeyId: id }, reader)).rejects.toMatchObject({ code: "NOT_FOUND" });
  await expect(create({}, callOf(new Member("eve", "acme", "", "member")))).rejects.toMatchObject({ code: "CONFLICT" });
  expect(await readdir(join(storage.layout.apiKeys, "tenants"))).toEqual([id]);
});

test("the files of keys are private, a damaged secret is reported until it is restored, and a tenant's files go alone", async () => {
  const root = await temporaryFolder();
  const [files, other] = [new KeyFiles(join(root, "a")), new KeyFiles(join(root, "b"))];
  await files.removeTenant("acme");
  await mkdir(join(root, "b"));
  await writeFile(join(root, "b", "secret"), Buffer.alloc(31).toString("base64"));
  await expect(other.hash("key")).rejects.toThrow("damaged");
  await rm(join(root, "b", "secret"));
  expect(await files.hash("key")).not.toBe(await other.hash("key"));
  await files.add("one", "acme");
  expect((await stat(join(root, "a", "tenants"))).mode & 0o777).toBe(0o700);
  await files.add("two", "acme-2");
  await files.removeTenant("acme");
  expect([await files.tenantOf("one"), await files.tenantOf("two")]).toEqual([null, "acme-2"]);
});
