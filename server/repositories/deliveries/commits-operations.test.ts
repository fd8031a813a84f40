import { expect, test, vi } from "vitest";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { GitError } from "../../sessions/git/git.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { createRepository, git } from "../../test/fixtures/git-repository.ts";
import { recordOf, remoteOf, SOURCE } from "../clones/testing/clone-records.ts";
import { baseRemotes } from "./base-remotes.ts";
import { CommitDelivery } from "./commit-delivery.ts";
import { CommitsOperations } from "./commits-operations.ts";
import { Committer } from "./committer.ts";
import { sh } from "./testing/test-review.ts";

const COMMIT = "1".repeat(40);

function startOperations(folder: string, { devMode = true, email = "ada@acme.example" } = {}, fields: Partial<SessionRecord> = {}) {
  const ofSession = vi.fn(async () => remoteOf(folder));
  const context = { storage: {}, config: { devMode }, gateways: { queue: vi.fn() } } as never;
  const operations = new CommitsOperations(context, { git: {} } as never, { ofSession }, { of: async () => null }, {} as never, {
    check: async () => undefined,
  });
  const session = {
    record: recordOf("a", fields),
    scope: { admit: vi.fn() },
    log: { whenPersisted: vi.fn(), assertNotStalled: vi.fn() },
    betweenTurns: (_given: boolean, work: () => Promise<void>) => work(),
  };
  const call = { session, membership: { tenantId: "acme", userId: "ada", email } } as never;
  return {
    session,
    ofSession,
    commit: (message = "Work", given: object = {}) => operations.create({ body: { message, tree: COMMIT, ...given } } as never, call),
    deliver: (given: object = {}) => operations.deliver({ body: { commit: COMMIT, ...given } } as never, call),
  };
}

test("a commit needs a message and a clone, and only a branch can replace commits", async () => {
  const { commit, deliver, session } = startOperations("site", { devMode: false }, { source: { ...SOURCE, state: "cloning" } });
  for (const message of [" \n", "a\0"]) await expect(commit(message)).rejects.toMatchObject({ data: { details: [{ path: "/message" }] } });
  await expect(commit("Work", { paths: ["a"], omitPersonal: true })).rejects.toMatchObject({
    data: { details: [{ path: "/omitPersonal" }] },
  });
  for (const how of ["merge", "apply"]) {
    await expect(deliver({ how, replaces: COMMIT })).rejects.toMatchObject({ data: { details: [{ path: "/replaces" }] } });
  }
  await expect(commit()).rejects.toThrow("still being cloned");
  await expect(deliver({ replaces: COMMIT })).rejects.toThrow("still being cloned");
  session.scope.admit.mockRejectedValue(new Error("Not admitted."));
  await expect(commit()).rejects.toThrow("Not admitted.");
});

test.each(["branch", "apply"])("a delivery as %s takes no expected base", async (how) => {
  const delivery = startOperations("site", {}).deliver({ how, expectedBase: COMMIT });
  await expect(delivery).rejects.toMatchObject({ data: { details: [{ path: "/expectedBase" }] } });
});

test("work is delivered only to a folder that the session began with and may still use", async () => {
  await expect(startOperations("site", {}, { inPlaceFolder: "site" }).deliver()).rejects.toThrow("already there");
  await expect(startOperations("site", {}, { source: { ...SOURCE, kind: "git" } }).deliver()).rejects.toThrow(
    "did not begin with a folder",
  );
  const { deliver, ofSession, session } = startOperations("site", { devMode: false });
  vi.spyOn(CommitDelivery.prototype, "deliver").mockRejectedValue(new GitError("Damaged."));
  await expect(deliver()).rejects.toMatchObject({ code: "INVALID_STATE", message: "Damaged." });
  session.log.assertNotStalled.mockImplementation(() => {
    throw new Error("Stalled.");
  });
  await expect(deliver()).rejects.toThrow("Stalled.");
  ofSession.mockRejectedValue(new GatewayError("FORBIDDEN", "Not permitted."));
  await expect(deliver()).rejects.toMatchObject({ code: "FORBIDDEN" });
});

test("the author is the caller, except in development mode for a folder that has one", async () => {
  const folder = await createRepository();
  await sh(folder, "printf '[user]\\nname = Grace\\nemail = grace@example.com\\n' >> .git/config");
  const commit = vi.spyOn(Committer.prototype, "commit").mockResolvedValue({ commit: COMMIT, tree: COMMIT });
  const deliver = vi.spyOn(CommitDelivery.prototype, "deliver").mockResolvedValue({ how: "branch" });
  const [gone, hosted] = [startOperations(folder), startOperations(folder, { devMode: false, email: "" })];
  gone.ofSession.mockRejectedValue(new GatewayError("NOT_FOUND", "Gone."));
  for (const operations of [startOperations(folder, {}, { source: null, inPlaceFolder: folder }), gone, hosted]) await operations.commit();
  expect(commit.mock.calls.map(([, { name, email }]) => `${name} ${email}`)).toEqual([
    "Grace grace@example.com",
    "ada@acme.example ada@acme.example",
    "ada ada",
  ]);
  await hosted.deliver();
  expect(hosted.session.log.whenPersisted).toHaveBeenCalledTimes(2);
  await startOperations(folder).deliver();
  expect(deliver.mock.lastCall?.[1]).toEqual({
    folder,
    author: { name: "Grace", email: "grace@example.com" },
    conventions: null,
  });
});

test("a review refreshes the mirror at once, and finds hooks only in a folder or a project", async () => {
  const folder = await createRepository();
  await git(folder, "config", "core.hooksPath", "hooks");
  const [ofSession, refresh] = [vi.fn().mockResolvedValueOnce(null).mockResolvedValue(remoteOf(folder)), vi.fn()];
  const bases = baseRemotes({ ofSession }, { refresh }, null);
  for (let times = 0; times < 2; times++) await bases.refresh("acme", recordOf("a"));
  expect(refresh.mock.calls).toEqual([[remoteOf(folder), { maxAgeMs: 0 }]]);
  expect(await bases.hooksPath("acme", recordOf("a", { source: { ...SOURCE, kind: "git" } }))).toBeNull();
  expect(await bases.hooksPath("acme", recordOf("a", { source: null, inPlaceFolder: folder }))).toBe("hooks");
  ofSession.mockRejectedValue(new GatewayError("NOT_FOUND", "Gone."));
  expect(await bases.hooksPath("acme", recordOf("a"))).toBeNull();
});
