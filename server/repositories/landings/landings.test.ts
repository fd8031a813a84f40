import { expect, test, vi } from "vitest";
import { memberWithout, stub } from "../../core/request/testing/access-checks.ts";
import { LandingWorkspace } from "./landing-workspace.ts";
import { Landings } from "./landings.ts";

test.each([
  ["a new pull request", {}, null, "Drafted"],
  ["a given description", { body: "Given" }, null, "Given"],
  ["an open pull request", {}, { state: "open" }, undefined],
  ["a folder", { way: "folder" }, null, undefined],
])("a landing without a commit message has the right description for %s", async (_name, request, pullRequest, expected) => {
  vi.spyOn(LandingWorkspace.prototype, "fetchBase").mockResolvedValue(stub({}));
  vi.spyOn(LandingWorkspace.prototype, "commitApproved").mockResolvedValue(stub({ head: "head" }));
  const membership = memberWithout();
  const parts = {
    now: () => 0,
    store: { latest: async () => null, insert: vi.fn() },
    ways: { of: async () => ({ landingWays: ["pull_request", "folder"] }) },
    drafts: { create: async () => ({ body: { title: "Work", body: "Drafted" } }) },
    repositories: { read: async () => ({ testCommand: "true" }) },
    members: { current: async () => membership },
  };
  const record = { pullRequest, landing: null, visibility: "tenant" };
  const session = { record, log: { lastSeq: 0 }, assertChangeable: vi.fn(), scope: { admit: vi.fn() } };
  const { options } = await new Landings(stub(parts)).start(stub({ membership, session }), stub(request));
  expect([options.commitMessage, options.body]).toEqual(["Work", expected]);
});
