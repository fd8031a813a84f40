import { expect, test } from "vitest";
import { accepted, complete, play, running } from "../testing/machine-inputs.ts";
import { NO_GUIDANCE } from "./guidance.ts";
import { NO_WORK } from "./open-work.ts";
import type { Input } from "./session-machine.ts";
import { recover } from "./session-recovery.ts";
import { initialState } from "./session-state.ts";

const steer = (content: string, userId = "ada"): Input => ({ kind: "steer", content, userId });
const finished = { kind: "finished", turnId: "t1", outcome: complete, takenGuidance: 0 } as const;
const FAILURE = { code: "AGENT_FAILED", message: "It broke." } as const;

/** Returns the prompts that the inputs lead to after the first one. */
function prompts(inputs: readonly Input[]): string[] {
  const { effects } = play(inputs);
  return effects.flatMap((effect) => (effect.kind === "record" ? [`${effect.turn.userId}: ${effect.turn.text}`] : []));
}

test.each<[string, Input[], string[]]>([
  ["completes", [finished], ["ada: a"]],
  ["completes with the guidance", [{ ...finished, takenGuidance: 1 }], []],
  ["fails", [{ ...finished, outcome: { kind: "failed", ...FAILURE } }], ["ada: a"]],
  ["is cancelled by its agent", [{ ...finished, outcome: { kind: "cancelled" } }], ["ada: a"]],
  ["loses its agent host", [{ kind: "agent_exited", failure: FAILURE }], ["ada: a"]],
  ["is stopped by a user", [{ kind: "stop", userId: "bob" }, finished], []],
  ["is stopped by the gateway", [{ kind: "stop", userId: "system" }, finished], []],
  ["is archived", [{ kind: "close", reason: "archived" }], []],
])("the prompts that follow if a steered turn %s", (_, ending, expected) => {
  expect(prompts([...running, steer("a"), ...ending])).toEqual(expected);
});

test("guidance in the prompt is taken with it, and the rest is joined by author", () => {
  const later = [steer("taken"), steer("a"), steer("b"), steer("c", "bob")];
  const inputs: Input[] = [accepted("t1"), steer("early"), { kind: "activated" }, ...later, { ...finished, takenGuidance: 1 }];
  expect(prompts(inputs)).toEqual(["ada: a\n\nb", "bob: c"]);
});

test("a stop while the agent starts returns all guidance", () => {
  const { events, state } = play([accepted("t1"), steer("a"), { kind: "stop", userId: "ada" }]);
  expect(events.find(({ type }) => type === "turn_stopped")).toMatchObject({ untakenGuidance: 1 });
  expect([state.active, state.queue]).toEqual([null, []]);
});

test("guidance of a turn that a restart has interrupted is queued", () => {
  const guidance = { ...NO_GUIDANCE, pieces: [{ content: "a", userId: "ada" }] };
  const { state, events } = recover(initialState("running"), { turnId: "t1", work: NO_WORK, requests: [] }, guidance);
  expect(events[0]).toMatchObject({ code: "GATEWAY_RESTARTED", untakenGuidance: 1 });
  expect(state.queue).toMatchObject([{ text: "a", userId: "ada" }]);
});
