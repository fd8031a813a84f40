import { mkdir, readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { ALONE } from "../../core/util/gateways.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { signInSecrets } from "./agent-credentials.ts";
import { SignInStore } from "./sign-in-store.ts";
import { StoredSignIns } from "./stored-sign-ins.ts";

const BOB = { tenantId: "acme", userId: "bob" };
const FILES = new Map([["home/token", Buffer.from("word\n")]]);

async function open() {
  const [layout, clock] = [new Layout(await temporaryFolder()), { now: 10 }];
  return { layout, clock, store: new SignInStore(layout, () => clock.now) };
}

test("the newest complete sign-in counts, and a new one replaces only those of its agent, also if the clock is behind", async () => {
  const { layout, store } = await open();
  for (const name of ["a@9", "a@10", "a@10.tenants", "a@11.new", "b@1", "c@1.new"])
    await mkdir(join(layout.signIns, name), { recursive: true });
  expect(await store.list(null)).toMatchObject([{ agentType: "b" }, { agentType: "a", signedInAt: 10 }]);
  expect([(await store.find(null, "a"))?.signedInAt, await store.find(BOB, "a")]).toEqual([10, null]);
  await store.write(null, "a", FILES);
  expect(await store.delete(null, "c")).toBe(false);
  expect((await readdir(layout.signIns)).sort()).toEqual(["a@12", "b@1"]);
  const modes = ["a@12/home", "a@12/home/token"].map(async (path) => (await stat(join(layout.signIns, path))).mode & 0o777);
  expect(await Promise.all(modes)).toEqual([0o700, 0o600]);
  expect([await store.delete(null, "b"), await readdir(layout.signIns)]).toEqual([true, ["a@12"]]);
});

test("the developer keeps the tokens that an unknown agent has refreshed in the copy of their tenant", async () => {
  const { layout, store } = await open();
  for (const name of ["a@1", "a@1.tenants/dev", "b@1", "b@1.tenants/acme"]) await mkdir(join(layout.signIns, name), { recursive: true });
  const folders = await Promise.all(["a", "b", "c"].map((agentType) => store.folderOfGateway("dev", agentType)));
  expect(folders).toEqual([join(layout.signIns, "a@1.tenants/dev"), join(layout.signIns, "b@1"), undefined]);
});

test("only the operator who has made an unused sign-in claims it, and replaces no personal one", async () => {
  const { store } = await open();
  const journal = [{ actor: "operator:bob" }];
  const [storage, platform] = [{ transact: vi.fn() }, { transact: vi.fn(), query: async () => journal }];
  const members = { current: async (_: string, userId: string) => (userId === "eve" ? null : BOB) };
  const signIns = new StoredSignIns(stub({ store, storage, platform, members, gateways: ALONE, onChange: vi.fn(), now: Date.now }));
  const claim = (owner: typeof BOB) => signIns.claim({ owner, agentType: "a", actor: BY_GATEWAY });
  await expect(claim(BOB)).rejects.toMatchObject({ code: "NOT_FOUND" });
  const stranger = { owner: { ...BOB, userId: "eve" }, agentType: "a", actor: BY_GATEWAY };
  await expect(signIns.claim(stranger)).rejects.toThrow("not a member");
  await expect(signIns.recordStart(stranger)).rejects.toThrow("not a member");
  await store.write(null, "a", FILES);
  await expect(claim({ ...BOB, userId: "ada" })).rejects.toMatchObject({ code: "FORBIDDEN" });
  const claims = await Promise.allSettled([claim(BOB), claim({ ...BOB, tenantId: "other" })]);
  expect(claims.map(({ status }) => status)).toEqual(["fulfilled", "rejected"]);
  expect(await Promise.all((await store.list(BOB)).map((signIn) => store.read(signIn)))).toEqual([FILES]);
  await store.write(null, "a", FILES);
  await expect(claim(BOB)).rejects.toMatchObject({ code: "CONFLICT" });
  expect(await store.list(null)).toHaveLength(1);
});

test("changes of sign-ins are recorded and reach agents, and a removal deletes only those up to its time", async () => {
  const { store, clock } = await open();
  const recorded: string[] = [];
  const record = (place: string, statements: Statement[]) => recorded.push(`${place} ${statements.at(-1)?.params[1]}`);
  const onChange = vi.fn();
  const signIns = new StoredSignIns(
    stub({
      store,
      onChange,
      gateways: ALONE,
      storage: { transact: ({ tenantId }: { tenantId: string }, statements: Statement[]) => record(tenantId, statements) },
      platform: { transact: (statements: Statement[]) => record("platform", statements) },
      members: { current: async (_tenantId: string, userId: string) => (userId === "bob" ? BOB : null) },
      now: () => clock.now,
    }),
  );
  for (const owner of [null, BOB]) {
    const change = { owner, agentType: "a", actor: BY_GATEWAY };
    await signIns.recordStart(change);
    await signIns.keep(change, FILES);
    await signIns.signOut(change);
    await expect(signIns.signOut(change)).rejects.toMatchObject({ code: "NOT_FOUND" });
  }
  await expect(signIns.keep({ owner: { ...BOB, userId: "eve" }, agentType: "a", actor: BY_GATEWAY }, FILES)).rejects.toThrow("no longer");
  expect(recorded).toEqual([
    ...["sign_in_started", "signed_in", "signed_out"].map((type) => `platform agent.${type}`),
    ...["started", "created", "deleted"].map((type) => `acme personal_sign_in.${type}`),
  ]);
  await store.write(BOB, "before", FILES);
  clock.now = 11;
  await store.write(BOB, "after", FILES);
  await signIns.removalJob.run({ userId: "bob", removedAt: 10 }, stub({ tenantId: "acme" }));
  expect(await signIns.list(BOB)).toMatchObject([{ agentType: "after" }]);
  expect(onChange.mock.calls).toEqual([...[null, null, BOB, BOB].map((owner) => [owner, ["a"]]), [BOB]]);
});

test("the secrets of a sign-in are files with one word, and fields with the name of a token, key or secret", async () => {
  const { layout, store } = await open();
  const fields = { refresh_token: "a", oauth: { primaryApiKey: "b", clientSecret: "c", access: "d", refresh: "e" } };
  const json = JSON.stringify({ ...fields, token_type: "Bearer", lastRefresh: "today", accessed: "today", key: 1 });
  await store.write(null, "a", new Map([...FILES, ["auth.json", Buffer.from(json)], ["note", Buffer.from("two words")]]));
  expect((await signInSecrets(join(layout.signIns, "a@10"))).sort()).toEqual([..."abcde", "word"]);
  expect(await signInSecrets(join(layout.signIns, "missing"))).toEqual([]);
});
