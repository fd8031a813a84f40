import { expect, test } from "vitest";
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
