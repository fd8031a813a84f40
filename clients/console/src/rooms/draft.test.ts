import { expect, test } from "vitest";
import type { Room } from "#sdk";
import { changesOf, draftOf, idOf, NEW_EVENT, settingsOf } from "./draft.ts";
import { dataOf, textOf } from "./event-data.ts";

const ROOM: Room = {
  id: "help",
  name: "Help",
  description: "Questions",
  maxSize: 3,
  visibility: "public",
  members: ["bob"],
  defaultSubscriptions: ["a", "b"],
  syncHistoryOnJoin: 5,
  events: [{ name: "a", description: "First", schema: { type: "object" }, history: { enabled: true, limit: 7 } }, { name: "b" }],
  agents: [{ agentType: "echo", events: ["a", "b"], answerEvent: "b", instructions: "Be brief." }],
  predefined: false,
};

test("a room survives the form, and only what was changed is sent", () => {
  const { id, predefined, ...settings } = ROOM;
  expect(settingsOf(draftOf(ROOM))).toEqual(settings);
  expect(changesOf(draftOf(ROOM), ROOM)).toEqual({});
  const changed = { ...draftOf(ROOM), name: "Aid", description: " ", maxSize: "" };
  expect(changesOf(changed, ROOM)).toEqual({ name: "Aid", description: null, maxSize: null });
});

test.each(["{", "[]", "null"])("the schema %s is rejected with the name of its event", (schema) => {
  expect(() => settingsOf({ ...draftOf(ROOM), events: [{ ...NEW_EVENT, name: "move", schema }] })).toThrow("The schema of move must be");
});

test("an ID is suggested from a name", () => {
  expect(["Café Zürich!", "  Q&A 2 ", "会议"].map(idOf)).toEqual(["cafe-zurich", "q-a-2", ""]);
});

test("typed data is JSON or a text, and broken JSON is not sent as a text", () => {
  expect(["Hello", '{"x": 1}', "7", " "].map(dataOf)).toEqual([{ text: "Hello" }, { x: 1 }, 7, null]);
  expect(() => dataOf("{x: 1}")).toThrow("not valid");
  expect([{ text: "Hi" }, { text: "Hi", x: 1 }, { text: 1 }, null].map(textOf)).toEqual(["Hi", null, null, null]);
});
