import { expect, test } from "vitest";
import { offeredActions, switchCommand } from "./offered-actions.ts";

const changes = {
  head: "b",
  hasUncommitted: false,
  commits: [{ commit: "b", subject: "Fix" }],
  totals: { files: 1, additions: 1, deletions: 0 },
};
const COMMITTED = {
  kind: "folder",
  mayChange: true,
  isDevMode: false,
  changes,
  pullRequest: undefined,
  updatesSource: false,
  isDelivered: false,
};

test.each([
  ["uncommitted work", { changes: { ...changes, hasUncommitted: true } }, "commit", ["branch", "merge", "apply", "patch"]],
  [
    "only personal files",
    { kind: "git", changes: { ...changes, hasUncommitted: true, onlyPersonalUncommitted: true } },
    "push",
    ["commit", "patch"],
  ],
  ["a commit for a folder", {}, "branch", ["merge", "apply", "patch"]],
  ["a delivered commit", { isDelivered: true }, undefined, ["branch", "merge", "apply", "patch"]],
  ["a folder in development mode", { isDevMode: true }, "branch", ["merge", "apply", "push", "pullRequest", "patch"]],
  ["a plain git server", { kind: "git" }, "push", ["patch"]],
  ["a pushed commit", { kind: "gitea", isDelivered: true }, "pullRequest", ["push", "patch"]],
  ["an outdated pull request", { kind: "github", pullRequest: { state: "open", commit: "a" } }, "pullRequest", ["push", "patch"]],
  ["a current pull request", { kind: "gitlab", pullRequest: { state: "open", commit: "b" } }, undefined, ["pullRequest", "push", "patch"]],
  ["a start from a pull request", { isDevMode: true, updatesSource: true }, "push", ["branch", "merge", "apply", "pullRequest", "patch"]],
  ["a session without a repository", { kind: undefined }, undefined, ["patch"]],
  ["a viewer", { mayChange: false }, undefined, ["patch"]],
] as const)("the actions fit %s", (_, situation, next, others) => {
  expect(offeredActions({ ...COMMITTED, ...situation })).toEqual({ next, others });
});

test("a branch name cannot add to the command that people copy", () => {
  expect(switchCommand("diminuendo/fix-1a")).toBe("git switch diminuendo/fix-1a");
  expect(switchCommand("a';$(b)")).toBe("git switch 'a'\\'';$(b)'");
});
