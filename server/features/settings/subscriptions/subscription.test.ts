import { expect, test } from "vitest";
import { Member } from "../../../core/request/membership.ts";
import { memberWithout } from "../../../core/request/testing/access-checks.ts";
import { Subscription } from "./subscription.ts";

function subscribed(): { subscription: Subscription; told: string[] } {
  const told: string[] = [];
  const membership = new Member("ada", "acme", "", "owner");
  return { subscription: new Subscription({ notify: (text) => void told.push(text) }, membership, "config:read"), told };
}

test("10,000 notifications wait for it to go live; of one more all are dropped, and up to where is said", () => {
  const { subscription, told } = subscribed();
  for (let revision = 1; revision <= 10_000; revision += 1) subscription.deliver(revision, `${revision}`);
  expect(subscription.droppedUpTo).toBe(0);
  subscription.deliver(10_001, "10001");
  expect(subscription.droppedUpTo).toBe(10_001);
  subscription.deliver(10_001, "of the same revision");
  subscription.deliver(10_002, "10002");
  subscription.goLive(10_001);
  expect(told).toEqual(["10002"]);
});

test("32 MiB of text wait, and one character more does not", () => {
  const { subscription } = subscribed();
  const mebibyte = "x".repeat(1024 * 1024);
  for (let revision = 1; revision <= 32; revision += 1) subscription.deliver(revision, mebibyte);
  expect(subscription.droppedUpTo).toBe(0);
  subscription.deliver(33, "x");
  expect(subscription.droppedUpTo).toBe(33);
  // It has room again.
  for (let revision = 34; revision <= 65; revision += 1) subscription.deliver(revision, mebibyte);
  expect(subscription.droppedUpTo).toBe(33);
});

test("a store that starts over at a lower revision is heard at once by who is live, and who waits is to be told everything", () => {
  const [live, waiting] = [subscribed(), subscribed()];
  live.subscription.goLive(500);
  waiting.subscription.deliver(500, "of before");
  for (const { subscription } of [live, waiting]) {
    subscription.restart(3);
    subscription.deliver(3, "differs");
    subscription.deliver(4, "new");
  }
  expect(live.told).toEqual(["differs", "new"]);
  expect([waiting.subscription.isRestarted, waiting.told]).toEqual([true, []]);
  waiting.subscription.startOver();
  waiting.subscription.deliver(5, "newer");
  waiting.subscription.goLive(4);
  expect([waiting.subscription.isRestarted, waiting.told]).toEqual([false, ["newer"]]);
});

test("one that has ended keeps and tells nothing", () => {
  const { subscription, told } = subscribed();
  subscription.deliver(1, "a");
  subscription.end();
  for (let revision = 1; revision <= 10_001; revision += 1) subscription.deliver(revision, "b");
  subscription.goLive(0);
  subscription.deliver(2, "c");
  expect([told, subscription.droppedUpTo, subscription.isLive]).toEqual([[], 0, false]);
});

test("a subscriber who has lost the permission receives no more changes", () => {
  const [member, told] = [memberWithout(), [] as string[]];
  const subscription = new Subscription({ notify: (text) => void told.push(text) }, member, "config:read");
  subscription.goLive(0);
  subscription.deliver(1, "before");
  member.grant = memberWithout("config:read").grant;
  subscription.deliver(2, "afterwards");
  expect(told).toEqual(["before"]);
});
