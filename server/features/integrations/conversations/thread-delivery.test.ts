import { expect, test, vi } from "vitest";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { stub } from "../../../core/request/testing/access-checks.ts";
import type { DeliveryState } from "./conversation-store.ts";
import { ThreadDelivery } from "./thread-delivery.ts";
import { ThreadPosts } from "./thread-posts.ts";

const OPEN = { openPullRequest: { number: 1, url: "url" } };

/** Prepares the delivery after a turn that the agent has started. */
function prepared({ end = {}, session = {}, state = {} as DeliveryState } = {}) {
  const posts = new ThreadPosts(() => true);
  const begin = (turnId: string) => posts.apply(stub({ type: "turn_started", turnId, userId: "system", startedBy: "agent" }));
  begin("turn");
  posts.apply(stub({ type: "turn_complete", turnId: "turn", stopReason: "end_turn", finalText: "Done.", ...end }));
  const proposals = { commit: vi.fn(async (): Promise<string | null> => "new"), propose: vi.fn(async (_work: object) => "url") };
  const background = { summary: async () => ({ name: "Door", createdBy: "ada", hasRepository: true, readers: null, ...session }) };
  const closing = new AbortController();
  const delivery = new ThreadDelivery(stub({ key: {}, posts, background, proposals, signal: closing.signal }), state);
  return { posts, delivery, begin, closing, ...proposals };
}

test.each([
  [{ end: { type: "turn_stopped" } }, "done"],
  [{ end: { stopReason: "max_tokens" } }, "failed"],
  [{ end: { background: [{}] }, session: OPEN }, "working"],
  [{ session: { hasRepository: false } }, "ready"],
  [{ session: { readers: ["ada"] } }, "done"],
  [{ state: { commit: "new" } }, "done"],
])("nothing is proposed with %j, and the progress is %s", async (given, progress) => {
  const { posts, delivery, propose } = prepared(given);
  await delivery.settle();
  expect([propose.mock.calls, posts.progress]).toEqual([[], progress]);
});

test("work from the background is delivered for the last member who has asked, also after a passing failure", async () => {
  const { posts, delivery, commit, propose } = prepared({ session: OPEN, state: { userId: "bob" } });
  commit.mockRejectedValueOnce(new GatewayError("INTEGRATION_UNAVAILABLE", "Later."));
  await delivery.settle();
  expect(propose.mock.calls.map(([work]) => work)).toMatchObject([{ userId: "bob", commit: "new" }]);
  expect([[...posts.posts.keys()], delivery.state]).toEqual([["pull-request/1"], { userId: "bob", commit: "new", url: "url" }]);
});

test("a failed update is reported once, and the work is not ready although its pull request is open", async () => {
  const { posts, delivery, propose } = prepared({ session: OPEN, state: { url: "url" } });
  propose.mockRejectedValueOnce(new GatewayError("INVALID_STATE", "A hook has failed."));
  await delivery.settle();
  await delivery.settle();
  expect([...posts.posts.values()]).toEqual([{ kind: "note", text: expect.stringContaining("failed: A hook has failed.") }]);
  expect(posts.progress).toBe("done");
});

test("a delivery that the next turn interrupts is no failure", async () => {
  const { posts, delivery, commit, begin } = prepared();
  commit.mockImplementation(async () => {
    begin("next");
    throw new GatewayError("CONFLICT", "The files have changed.");
  });
  await delivery.settle();
  expect([posts.posts.size, posts.progress]).toEqual([0, "working"]);
});

test("nothing is pushed once the connection is closed", async () => {
  const { posts, delivery, commit, propose, closing } = prepared();
  commit.mockImplementation(async () => {
    closing.abort();
    return "new";
  });
  await expect(delivery.settle()).rejects.toThrow("aborted");
  await new Promise(setImmediate);
  expect([posts.posts.size, propose.mock.calls]).toEqual([0, []]);
});
