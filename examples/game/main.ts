import { z } from "zod";
import { createDialogue, defineEvent, Err, type EventMessage, Ok, type Result } from "../../packages/rooms/src/index.ts";
import { listen, pageServer } from "../shared/page-server.ts";
import { COLUMNS, drop, type Game, NEW_GAME } from "./rules.ts";

const Move = z.object({ column: z.int().gte(0).lt(COLUMNS) });
const Drop = defineEvent("drop", { schema: Move });
const Again = defineEvent("again");
/** The newest board is stored, so that everybody who joins sees it at once. */
const Board = defineEvent("board", { schema: z.custom<Game>(), history: { enabled: true, limit: 1 }, backendOnly: true });

let game = NEW_GAME;

const server = await pageServer(import.meta.dirname);
const dialogue = createDialogue({
  server,
  cors: false,
  rooms: { table: { name: "Table", events: [Drop, Again, Board], defaultSubscriptions: ["board"], syncHistoryOnJoin: 1 } },
  permits: (_user, action) => action === "read" || action === "write",
  hooks: { events: { beforeEach: ({ message }) => judge(message) } },
});

/** The page takes the types of the events from here. */
export type App = typeof dialogue;

/** Applies the rules to an event. The room passes one event at a time, so two moves cannot race. */
function judge(message: EventMessage): Result<EventMessage> {
  const next = after(message);
  if (typeof next === "string") return Err(next);
  game = next;
  return Ok(message);
}

/** Returns the state after an event, or the reason why it is rejected. */
function after({ event, from, data }: EventMessage): Game | string {
  if (event === Drop.name) return drop(game, from, Move.parse(data).column, (userId): boolean => dialogue.isInRoom(userId, "table"));
  if (event === Again.name) return game.isOver ? NEW_GAME : "The round is not over.";
  return game;
}

const sendBoard = () => dialogue.trigger("table", Board, game);
dialogue.on("table", Drop, sendBoard);
dialogue.on("table", Again, sendBoard);
sendBoard();
await listen(server);
