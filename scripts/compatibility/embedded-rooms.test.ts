import { cp, readdir } from "node:fs/promises";
import { expect, test } from "vitest";
import { createDialogue, defineEvent } from "../../packages/rooms/src/index.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { RELEASED } from "./releases.ts";

/** Folders of each format, written by `record-embedded-rooms.ts`. */
const FORMATS = (await readdir(RELEASED)).filter((name) => name.startsWith("embedded-rooms-"));

test.each(FORMATS)("rooms and events of %s are read whole, and continue", async (format) => {
  const folder = await temporaryFolder();
  await cp(new URL(format, RELEASED), folder, { recursive: true });
  const events = [defineEvent("message", { history: { enabled: true, limit: 5 } })];
  const dialogue = createDialogue({ folder, rooms: { lobby: { name: "Lobby", events } } });
  try {
    expect(await dialogue.room("lobby")?.history("message")).toMatchObject([{ seq: 1, from: "ada", data: "Grüße", meta: { tab: 1 } }]);
    expect(dialogue.room("game")).toMatchObject({ name: "Game", maxSize: 4, createdById: "ada" });
    expect(await dialogue.trigger("game", "move", 2)).toMatchObject({ value: { seq: 2 } });
  } finally {
    await dialogue.stop();
  }
});
