import { expect, test } from "vitest";
import type { Room } from "#sdk";
import { NEW_EVENT, roomDraft, roomPatch, roomSettings, suggestedRoomId } from "./draft.ts";
import { plainText, readEventData } from "./event-data.ts";

const ROOM: Room = {
  id: "help",
  name: "Help",
  description: "Questions",
  maxSize: 3,
  visibility: "public",
  members: ["bob"],
  defaultSubscriptions: ["a", "b"],
  syncHistoryOnJoin: 5,
  events: [
    { name: "a", description: "First", schema: { type: "object" }, history: { enabled: true, limit: 7 } },
    { name: "b", backendOnly: true },
    { name: "c", droppable: true },
  ],
  agents: [{ agentType: "echo", events: ["a", "b"], answerEvent: "b", instructions: "Be brief." }],
  predefined: false,
};

test("a room survives the form, and only what was changed is sent", () => {
  const { id, predefined, ...settings } = ROOM;
  expect(roomSettings(roomDraft(ROOM))).toEqual(settings);
  expect(roomPatch(roomDraft(ROOM), ROOM)).toEqual({});
  const changed = { ...roomDraft(ROOM), name: "Aid", description: " ", maxSize: "" };
  expect(roomPatch(changed, ROOM)).toEqual({ name: "Aid", description: null, maxSize: null });
});

test.each(["{", "[]", "null"])("the schema %s is rejected with the name of its event", (schema) => {
  expect(() => roomSettings({ ...roomDraft(ROOM), events: [{ ...NEW_EVENT, name: "move", schema }] })).toThrow(
    "The schema of move must be",
  );
});

test("an ID is suggested from a name", () => {
  expect(["Café Zürich!", "  Q&A 2 ", "会议"].map(suggestedRoomId)).toEqual(["cafe-zurich", "q-a-2", ""]);
});

test("typed data is JSON or a text, and broken JSON is not sent as a text", () => {
  expect(["Hello", '{"x": 1}', "7", " "].map(readEventData)).toEqual([{ text: "Hello" }, { x: 1 }, 7, null]);
  expect(() => readEventData("{x: 1}")).toThrow("not valid");
  expect([{ text: "Hi" }, { text: "Hi", x: 1 }, { text: 1 }, null].map(plainText)).toEqual(["Hi", null, null, null]);
});
