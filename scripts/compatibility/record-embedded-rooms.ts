import { fileURLToPath } from "node:url";
import { Rooms } from "../../packages/rooms/src/core/rooms.ts";
import { folderStorage } from "../../packages/rooms/src/folder.ts";

/*
 * Records a folder of `@diminuendo/rooms`, which later versions must open. Run it for a release that has a new format:
 *
 * node scripts/compatibility/record-embedded-rooms.ts embedded-rooms-2
 */

const [, , name = ""] = process.argv;
if (!/^embedded-rooms-\d+$/.test(name))
  throw new Error("Missing name. Usage: node scripts/compatibility/record-embedded-rooms.ts embedded-rooms-2");
const rooms = new Rooms({ storage: folderStorage(fileURLToPath(new URL(`released/${name}`, import.meta.url))) });
rooms.define({ id: "lobby", name: "Lobby", events: [{ name: "message", history: { enabled: true, limit: 5 } }] });
await rooms.create({ id: "game", name: "Game", maxSize: 4 }, { id: "ada" });
await rooms.trigger("lobby", { event: "message", data: "Grüße", meta: { tab: 1 } }, "ada");
await rooms.trigger("game", { event: "move", data: 1 }, "ada");
await rooms.close();
