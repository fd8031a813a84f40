// A server of `@diminuendo/rooms` with the room `chat`. It ends when its standard input does.
import { createDialogue, defineEvent } from "../../../../packages/rooms/src/index.ts";

const port = Number(process.env["PORT"]);
const rooms = { chat: { name: "Chat", events: [defineEvent("message")] } };
await createDialogue({ port, host: "127.0.0.1", rooms }).start();
process.stdout.write(`listens on http://127.0.0.1:${port}\n`);
process.stdin.once("end", () => process.exit()).resume();
