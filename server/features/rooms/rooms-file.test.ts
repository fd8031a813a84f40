import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { parseRoomsFile, readRoomsFile } from "./rooms-file.ts";

test("a file may have comments, and the encoding of Windows editors", async () => {
  const path = join(await temporaryFolder(), "rooms.json");
  await expect(readRoomsFile(path)).rejects.toThrow(`ROOMS_FILE: ${path} cannot be read (ENOENT).`);
  await writeFile(path, '\ufeff{\r\n  // For everybody\r\n  "chat": { "name": "Café" },\r\n}', "utf16le");
  expect(await readRoomsFile(path)).toEqual({ chat: { name: "Café" } });
});

test.each([
  ["{", "rooms.json, line 1, column 2: This is not valid JSON."],
  ["[]", "rooms.json must contain an object of rooms"],
  ['{"Chat": {"name": "A"}}', '"Chat" is not a valid room ID'],
  ['{"inbox:ada": {"name": "A"}}', '"inbox:ada" is not a valid room ID'],
  [`{"${"a".repeat(65)}": {"name": "A"}}`, "is not a valid room ID"],
  ['{"chat": "Chat"}', '"chat" must be an object with a "name"'],
  ['{"chat": {}}', '"chat": name is required'],
  ['{"chat": {"name": "A", "maxSize": 0}}', '"chat": maxSize must be'],
  ['{"chat": {"name": "A", "visiblity": "private"}}', '"chat": visiblity is not a known field'],
  ['{"chat": {"name": "A", "events": [{"name": "a", "shema": {}}]}}', '"chat": events/0/shema is not a known field'],
  ['{"chat": {"name": "A", "events": [{"name": "a", "schema": {"pattern": "a"}}]}}', "events/0/schema uses 'pattern'"],
])("%s is rejected: %s", (text, problem) => {
  expect(() => parseRoomsFile(text, "rooms.json")).toThrow(problem);
});
