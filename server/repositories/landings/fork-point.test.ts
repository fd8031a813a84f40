import { expect, test } from "vitest";
import { forkPoint, type LoggedState } from "./fork-point.ts";

/** A letter is a checkpoint, a digit a rewind to after that event, and `-` a discard. */
const log = (events: string): LoggedState[] =>
  [...events].map((event, index) => {
    const type = event === "-" ? "changes.discarded" : /\d/.test(event) ? "session_rewound" : "checkpoint.created";
    return { seq: index + 1, ts: 0, type, checkpoint: event, afterSeq: type === "session_rewound" ? Number(event) : null };
  });

test.each([
  ["an unchanged original", "ab", "abc", "c", "b"],
  ["two forks", "abd", "abc", "c", "b"],
  ["an original that has landed the fork point", "abd", "ab", "b", "b"],
  ["a rewind after the fork point", "abd2e", "abc", "c", "b"],
  ["unrelated sessions", "ab", "xbc", "c", undefined],
  ["a landing before the fork", "abd", "ab", "a", undefined],
  ["a rewind of this session", "ab1d", "abc", "c", undefined],
  ["a rewind of the other one", "ab", "ab1c", "c", undefined],
  ["a discard", "ab", "ab-c", "c", undefined],
  ["a fork whose files have no checkpoint", "ab1d", "ab1c", "c", undefined],
])("the fork point with %s", (_, own, other, approved, expected) => {
  expect(forkPoint(log(own), log(other), approved)?.checkpoint).toBe(expected);
});
