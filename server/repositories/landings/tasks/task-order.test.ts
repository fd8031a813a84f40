import { expect, test } from "vitest";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { presentLanding, type StoredLanding } from "../stored-landing.ts";
import { checkTasks, isAtRest, type Predecessor } from "./task-order.ts";

const task = (fields: object = {}): StoredLanding =>
  stub({ phase: "await_tasks", isTaskDue: true, repositoryId: "shop", options: {}, approval: { requester: { userId: "ada" } }, ...fields });
const session = (landing: object | null, record: object = {}): Predecessor =>
  stub({
    landing: landing && { work: { head: "head" }, ...landing },
    record: { createdBy: "ada", visibility: "tenant", members: [], source: { repositoryId: "shop" }, pullRequest: null, ...record },
  });
const pull = (state: string) => ({ pullRequest: { state, number: 7, commit: "pushed" } });
const check = (all: Record<string, Predecessor>, awaited = ["a"]) => checkTasks([task({ awaited })], new Map(Object.entries(all)))[0]?.[1];

test.each([
  ["a landing", session({ phase: "landed", commit: "merge" }), ["merge"]],
  ["a landing that others have merged", session({ phase: "landed" }), ["head"]],
  ["a merged pull request", session({ phase: "ready" }, pull("merged")), ["pushed"]],
  ["a landing in another repository", session({ phase: "landed" }, { source: { repositoryId: "library" } }), []],
])("%s releases a task, whose base then needs its commit", (_name, a, commits) => {
  expect(check({ a })).toEqual({
    type: "tasks_checked",
    awaited: [],
    concealed: [],
    needed: commits.map((commit) => ({ sessionId: "a", commit })),
  });
});

test.each([
  [session({ phase: "merge" }, pull("merged")), "It waits for a.", {}],
  [session({ phase: "held" }), "It waits for a, which is held.", { isPaused: true }],
  [session(null), "It waits for a, which is not landing yet.", { isPaused: true }],
  [session({ phase: "ready" }, pull("open")), "It waits for a, whose pull request has to be merged.", { isPaused: true }],
  [session({ phase: "ready" }, pull("closed")), "It comes after a, whose pull request was closed.", { holds: true }],
  [session({ phase: "stopped", earlierPullRequest: 7 }, pull("merged")), "It comes after a, whose landing was stopped.", { holds: true }],
  [session(null, { archived: true }), "It comes after a, which was archived without landing.", { holds: true }],
  [
    session({ phase: "landed" }, { createdBy: "bob", visibility: "private" }),
    "It comes after a, which was deleted or made private.",
    { holds: true },
  ],
  [undefined, "It comes after a, which was deleted or made private.", { holds: true }],
])("an obstacle is named: %#", (a, message, effect) => {
  expect(check(a ? { a } : {})).toEqual({
    type: "tasks_checked",
    awaited: ["a"],
    needed: [],
    concealed: [],
    obstacle: { sessionId: "a", message, ...effect },
  });
});

test("a kept attempt replaces its archived origin, unless it is private or waits for the task", () => {
  const a = { ...session(null, { archived: true }), keptId: "kept" };
  const checkWith = (kept: Predecessor) =>
    checkTasks([task({ sessionId: "own", awaited: ["a"] })], new Map(Object.entries({ a, kept })))[0]?.[1];
  expect(checkWith(session(null))).toMatchObject({
    awaited: ["kept"],
    obstacle: { message: "It waits for kept, which is not landing yet." },
  });
  for (const kept of [session(null, { createdBy: "bob", visibility: "private" }), session({ phase: "await_tasks", awaited: ["own"] })])
    expect(checkWith(kept)).toMatchObject({ awaited: ["a"], obstacle: { holds: true } });
});

test("a task names the held one at the start of its chain, unless that is private", () => {
  const chain = { a: session({ phase: "work" }), b: session({ phase: "await_tasks", awaited: ["b", "c"] }) };
  const obstacle = (record: object) => check({ ...chain, c: session({ phase: "held" }, record) }, ["a", "b"])?.obstacle;
  expect(obstacle({})).toEqual({ sessionId: "c", isPaused: true, message: "It waits for a task that waits for c, which is held." });
  expect(obstacle({ createdBy: "bob", visibility: "private" })).toEqual({ sessionId: "a", message: "It waits for a and 1 more." });
});

test("a task that others can read does not name a private session", () => {
  const secret = session({ phase: "held" }, { visibility: "private" });
  const checkWith = (own: object) =>
    checkTasks([task({ sessionId: "own", awaited: ["a"] })], new Map(Object.entries({ a: secret, own: session(null, own) })))[0]?.[1];
  const concealed = { concealed: ["a"], obstacle: { message: "It waits for a private session, which is held." } };
  expect([{}, { visibility: "private", members: ["bob"] }].map(checkWith)).toMatchObject([concealed, concealed]);
  expect(checkWith({ visibility: "private" })).toMatchObject({ concealed: [], obstacle: { message: "It waits for a, which is held." } });
  const stored = task({
    ...concealed,
    waitsFor: "a",
    options: { after: ["a", "b"], commitMessage: "" },
    steps: [],
    createdAt: 0,
    updatedAt: 0,
  });
  const { after, waitsFor } = presentLanding(stored);
  expect([after, waitsFor]).toEqual([["b"], undefined]);
});

test("three tasks of a job work at a time, oldest first", () => {
  const of = (job?: string, fields = {}) => task({ options: { job }, ...fields });
  const open = [
    of("x", { phase: "work" }),
    of("x", { awaited: ["a"] }),
    of("x"),
    of("x"),
    of("x"),
    of("y"),
    of(),
    of("x", { isTaskDue: false }),
  ];
  const started = checkTasks(open, new Map([["a", session({ phase: "work" })]])).map(([, { obstacle }]) => obstacle === undefined);
  expect(started).toEqual([false, true, true, false, true, true, true]);
});

test("a job is at rest once only held tasks and their successors are left", () => {
  const restsWith = (phase: string) => isAtRest([task({ sessionId: "a", phase }), task({ sessionId: "b", awaited: ["a"] })]);
  expect(["held", "work", "landed"].map(restsWith)).toEqual([true, false, false]);
  expect([true, false].map((isPaused) => isAtRest([task({ awaited: ["outside"], waitsFor: "outside", isPaused })]))).toEqual([true, false]);
});
