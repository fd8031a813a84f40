import { z } from "zod";
import { createDialogue, defineEvent } from "../../packages/rooms/src/index.ts";
import { listen, pageServer } from "../shared/page-server.ts";
import { sample } from "./sample.ts";

const Sample = defineEvent("sample", {
  schema: z.object({ cpu: z.number(), memory: z.number(), delayMs: z.number(), heapMiB: z.number() }),
  history: { enabled: true, limit: 60 },
});

const server = await pageServer(import.meta.dirname);
const dialogue = createDialogue({
  server,
  cors: false,
  rooms: { machine: { name: "This machine", events: [Sample], syncHistoryOnJoin: true } },
  permits: (_user, action) => action === "read",
});

/** The page takes the types of the events from here. */
export type App = typeof dialogue;

setInterval(() => dialogue.trigger("machine", Sample, sample()), 1000);
await listen(server);
