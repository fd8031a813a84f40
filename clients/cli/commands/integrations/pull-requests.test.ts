import { expect, test, vi } from "vitest";
import { COMMANDS } from "./pull-requests.ts";

const commit = "1".repeat(40);

/** Runs `sessions pull-request --ready`, and returns the proposal that it has sent. */
async function markReady(state: string): Promise<unknown> {
  const pullRequest = { number: 1, url: "", title: "Fix", state, commit, checks: [] };
  let sent: unknown;
  const propose = async ({ body }: { body: unknown }) => {
    sent = body;
    return { body: pullRequest };
  };
  const rest = {
    sessions: { read: async () => ({ body: { pullRequest } }) },
    sessionPullRequests: { read: async () => ({ body: pullRequest }), propose },
  };
  await COMMANDS.find(({ name }) => name === "sessions pull-request")?.run?.({ args: ["s"], options: { ready: true }, rest } as never);
  return sent;
}

test("without a title, the open pull request keeps its title and its commit, and no new one is created", async () => {
  expect(await markReady("open")).toEqual({ commit, title: "Fix", draft: false });
  await expect(markReady("merged")).rejects.toThrow("--title is missing.");
});

test("a push publishes the user's own files that the agent has committed only with --commit, and reports unpushed commits", async () => {
  const push = (changes: object, options: object = {}) => {
    const rest = {
      sessionChanges: { list: async () => ({ body: { head: commit, commits: [{ commit }], ...changes } }) },
      sessionPullRequests: { push: async () => ({ body: { commit, branch: "work" } }) },
    };
    return COMMANDS.find(({ name }) => name === "sessions push")?.run?.({ args: ["s"], options, rest } as never);
  };
  await expect(push({ committedPersonal: ["notes"] })).rejects.toThrow("files: notes.");
  expect(await push({ committedPersonal: ["notes"] }, { commit: "HEAD" })).toMatchObject({ json: { commit } });
  expect(await push({ hasUncommitted: true, onlyPersonalUncommitted: true, unpushed: { count: 2 } })).toMatchObject({
    warning: "The push includes unpushed commits of your folder: 2.",
  });
});

/** Runs `sessions merge --archive --delete-branch` against a server that leaves the pull request with these fields. */
async function merge(fields: object, deleteBranch = vi.fn(async () => ({ body: {} }))) {
  const archive = vi.fn(async () => ({}));
  const rest = {
    sessions: { read: async () => ({ body: {} }), archive },
    sessionChanges: { list: async () => ({ body: { head: commit, commits: [] } }) },
    sessionPullRequests: { merge: async () => ({ body: { number: 1, base: "main", ...fields } }), deleteBranch },
  };
  const options = { archive: true, "delete-branch": true };
  const result = await COMMANDS.find(({ name }) => name === "sessions merge")?.run?.({ args: ["s"], options, rest } as never);
  return { ...result, archived: archive.mock.calls.length, deleted: deleteBranch.mock.calls.length };
}

test.each([
  [{ blocker: "queued", message: "It is in the merge queue." }, "It is in the merge queue."],
  [{ autoMerge: "enabled" }, "Auto-merge is on."],
])("a merge that ends as %j archives and deletes nothing", async (status, words) => {
  const note = `#1 is not merged yet. ${words} The session is not archived. The branch is not deleted.`;
  expect(await merge({ state: "open", merge: status })).toMatchObject({ note, archived: 0, deleted: 0 });
});

test("a merge is reported and archived also if its branch cannot be deleted", async () => {
  expect(await merge({ state: "merged" })).toMatchObject({ archived: 1, deleted: 1 });
  expect(await merge({ state: "merged" }, vi.fn().mockRejectedValue(new Error("Protected.")))).toMatchObject({
    note: expect.stringMatching(/^Merged #1 into main\. Archived the session/),
    warning: "The branch is not deleted. Protected.",
    exitCode: 1,
    archived: 1,
  });
});
