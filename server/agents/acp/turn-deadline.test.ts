import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { endOfSilentTurn, type SilentTurn } from "./turn-deadline.ts";

const { lastWordsQuiet, lastWordsTime, unpromptedQuiet, unpromptedHold, agentStopTimeout } = LIMITS;
const answered: SilentTurn = {
  isAnswered: true,
  since: 1000,
  activeAt: 0,
  hasOpenTools: false,
  isCancelled: false,
  awaitedSince: null,
  endsWithResponse: false,
};
const own: SilentTurn = { ...answered, isAnswered: false };
const working = { state: "working", at: 1500, mayResume: false } as const;
const idle = { ...working, state: "idle" } as const;

test.each<[string, SilentTurn, number]>([
  ["an answer is waited on for a moment", answered, 1000 + lastWordsQuiet],
  ["what the agent adds makes the moment begin again", { ...answered, activeAt: 1050 }, 1050 + lastWordsQuiet],
  ["however much it adds, there is an end", { ...answered, activeAt: 5000 }, 1000 + lastWordsTime],
  ["an agent that had nothing to add last time is hardly waited for", { ...answered, endsWithResponse: true }, 1010],
  ["tools that are open have until the end", { ...answered, hasOpenTools: true }, 1000 + lastWordsTime],
  ["unless somebody has stopped them", { ...answered, hasOpenTools: true, isCancelled: true }, 1000 + lastWordsQuiet],
  ["a turn of the agent's own ends when it is quiet", { ...own, activeAt: 2000 }, 2000 + unpromptedQuiet],
  ["its tools may be silent for longer", { ...own, hasOpenTools: true }, 1000 + unpromptedHold],
  ["it makes way when the agent pauses", { ...own, activeAt: 2000, awaitedSince: 2001 }, 2000 + lastWordsQuiet],
  ["it makes way although the agent does not pause", { ...own, activeAt: 9000, awaitedSince: 2000 }, 2000 + unpromptedQuiet],
  ["tools that say nothing make way soon", { ...own, activeAt: 2000, awaitedSince: 2001, hasOpenTools: true }, 2000 + unpromptedQuiet],
  ["tools that talk make way later", { ...own, activeAt: 9000, awaitedSince: 2000, hasOpenTools: true }, 2000 + agentStopTimeout],
  ["when it is stopped it ends as soon as the agent is quiet", { ...own, activeAt: 9000, isCancelled: true }, 9000 + lastWordsQuiet],
  ["no silence ends the turn of an agent that works", { ...own, signal: working }, Number.POSITIVE_INFINITY],
  ["a prompt waits for it only for a while", { ...own, signal: working, awaitedSince: 2000 }, 1500 + unpromptedHold],
  [
    "a prompt does not wait for sub-agents",
    { ...own, signal: { ...working, state: "delegating" }, awaitedSince: 2000 },
    1000 + lastWordsQuiet,
  ],
  ["a stop does not wait for the signal", { ...own, signal: working, isCancelled: true }, 1000 + lastWordsQuiet],
  ["the signal ends the turn", { ...own, signal: idle }, 1500 + lastWordsQuiet],
  ["but not at once after background work has ended", { ...own, signal: { ...idle, mayResume: true } }, 1500 + unpromptedQuiet],
  ["a signal from before the turn does not count", { ...own, signal: { ...idle, at: 0 } }, 1000 + unpromptedQuiet],
])("%s", (_name, turn, end) => {
  expect(endOfSilentTurn(turn)).toBe(end);
});
