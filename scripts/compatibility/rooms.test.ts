import { cp, readdir } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { readRoomsFile } from "../../server/features/rooms/rooms-file.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../server/test/fixtures/test-gateway.ts";
import { RELEASED } from "./releases.ts";

/** Databases of each format, written by `record-rooms.ts`. */
const FORMATS = (await readdir(RELEASED)).filter((name) => name.startsWith("rooms-"));

test.each(FORMATS)("the events of rooms and inboxes of %s are read whole, and their logs continue", async (format) => {
  const dataDir = await temporaryFolder();
  await cp(new URL(`${format}/rooms.db`, RELEASED), join(dataDir, "tenants", "dev", "rooms.db"));
  const predefinedRooms = await readRoomsFile(fileURLToPath(new URL(`${format}/rooms.json`, RELEASED)));
  const gateway = await startTestGateway({ dataDir, predefinedRooms });
  const eventsOf = async (roomId: string) => (await gateway.request("GET", `/api/v1/rooms/${roomId}/events`)).json();
  await gateway.request("POST", "/api/v1/rooms/chat/events", { body: { event: "message", data: "three" } });
  const items = ["one", "two", "three"].map((data, index) => ({ seq: index + 1, event: "message", from: "dev-user-001", data }));
  expect(await eventsOf("chat")).toMatchObject({ items });
  expect(await eventsOf("inbox:dev-user-001")).toMatchObject({ items: [{ seq: 1, data: "direct" }] });
});
