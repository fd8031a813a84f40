import { inspect } from "node:util";
import { createDialogue, createSilentLogger, type DialogueConfig, defineEvent, Err, Ok } from "../index.ts";
import { jsonSchema } from "../json-schema.ts";
import { ACCEPTANCE_ROOMS } from "./acceptance-rooms.ts";

/*
 * A program with the embedded library, for the acceptance tests on Node.js and Bun. Its argument is its folder. It prints its port.
 */

const expelled = new Set<string>();
const rooms: DialogueConfig["rooms"] = Object.fromEntries(
  ACCEPTANCE_ROOMS.map(({ id, events, ...room }) => [
    id,
    {
      ...room,
      events: events.map(({ name, schema, ...event }) => defineEvent(name, { ...event, ...(schema && { schema: jsonSchema(schema) }) })),
    },
  ]),
);

const dialogue = createDialogue({
  rooms,
  port: 0,
  host: "127.0.0.1",
  folder: process.argv[2] ?? "",
  logger: { ...createSilentLogger(), error: (entry) => process.stderr.write(inspect(entry)) },
  permits: ({ userId }, action) => action === "read" || (userId !== "viewer" && action !== "manage"),
  hooks: {
    socket: {
      authenticate({ authData }) {
        const sub = /^token-of-(.+)$/.exec(String(authData["token"]))?.[1];
        return sub === undefined || expelled.has(sub) ? Err("The token is invalid.") : Ok({ jwt: { sub } });
      },
    },
  },
});

dialogue.app.post("/trigger", async (context) => {
  const { roomId, event, data } = await context.req.json<{ roomId: string; event: string; data: unknown }>();
  return context.json(await dialogue.trigger(roomId, event, data));
});
dialogue.app.post("/expel", async (context) => {
  const { name } = await context.req.json<{ name: string }>();
  expelled.add(name);
  for (const client of dialogue.getClients(name)) client.disconnect({ code: "UNAUTHENTICATED", message: "Your access has ended." });
  return context.json(Ok());
});

await dialogue.start();
process.stdout.write(`${dialogue.port}\n`);
// It must not outlive the tests.
process.stdin.on("end", () => process.exit()).resume();
