import { expectTypeOf } from "vitest";
import { z } from "zod";
import { createDialogueClient } from "./client/index.ts";
import { createDialogue, defineEvent } from "./index.ts";

/* Claims about types, which `npm run types` checks. Nothing runs this file. */

const Message = defineEvent("message", { schema: z.object({ text: z.string(), at: z.coerce.string().default("now") }) });
const Move = defineEvent("move", { schema: z.string().transform(Number) });
const dialogue = createDialogue({
  rooms: {
    chat: { name: "Chat", events: [Message, defineEvent("typing")] },
    game: { name: "Game", events: [Move, defineEvent("*")] },
    closed: { name: "Closed", events: [] },
  },
});

dialogue.trigger("chat", "message", { text: "hello" });
dialogue.trigger("chat", Message, { text: "hello" });
dialogue.trigger("game", "anything", [1]);
dialogue.trigger("made-later", "anything", [1]);
dialogue.on("game", Move, ({ data }) => expectTypeOf(data).toEqualTypeOf<number>());
dialogue.on("made-later", Move, ({ data }) => expectTypeOf(data).toEqualTypeOf<number>());
dialogue.on("chat", "message", ({ data, event }) =>
  expectTypeOf([event, data] as const).toEqualTypeOf<readonly ["message", { text: string; at: string }]>(),
);
dialogue.on("chat", "*", ({ data }) => expectTypeOf(data).toBeUnknown());
dialogue.app.get("/", (context) => context.text("Hono"));
// @ts-expect-error The room has no such event.
dialogue.trigger("chat", "mesage", { text: "hello" });
// @ts-expect-error The event is of another room.
dialogue.trigger("chat", Move, "1");
// @ts-expect-error The data does not match.
dialogue.trigger("chat", "message", { text: 1 });
// @ts-expect-error Senders pass the input of the schema, also in a room that accepts any name.
dialogue.trigger("game", "move", 1);
// @ts-expect-error A definition gives its type in a room that is not known.
dialogue.trigger("made-later", Move, 1);
// @ts-expect-error The room accepts nothing.
dialogue.trigger("closed", "message", { text: "hello" });
// @ts-expect-error The room has no such event.
dialogue.room("chat")?.on("move", () => {});
// @ts-expect-error A room made at run time has its types, too.
dialogue.createRoom("new", { name: "New", events: [Move] })?.trigger("move", 1);

const client = createDialogueClient<typeof dialogue>({ url: "" });
const chat = await client.join("chat");
const game = await client.join("game");
chat.trigger("message", { text: "hello" });
game.trigger("anything", [1]);
game.on("move", ({ data }) => expectTypeOf(data).toEqualTypeOf<number>());
chat.onAny((_name, message) => message.event === "message" && expectTypeOf(message.data.text).toBeString());
expectTypeOf(await game.getHistory("move"))
  .items.toHaveProperty("data")
  .toBeNumber();
// @ts-expect-error The room has no such event.
chat.trigger("move", "1");
// @ts-expect-error The data does not match.
chat.trigger("message", {});
// @ts-expect-error The room has no such event.
chat.subscribe("mesage");
// @ts-expect-error The handler expects other data.
game.on("move", (message: { data: string }) => message);

const untyped = await createDialogueClient({ url: "" }).join("any");
untyped.trigger("any", 1);
untyped.on("any", ({ data }) => expectTypeOf(data).toBeUnknown());
untyped.on<{ text: string }>("any", ({ data }) => expectTypeOf(data.text).toBeString());
const Typed = defineEvent<{ text: string }>("typed");
// @ts-expect-error The data does not match the type argument.
dialogue.trigger("made-later", Typed, { text: 1 });

const listed = createDialogue({
  rooms: [
    { id: "chat", name: "Chat", events: [Message] },
    { id: "game", name: "Game", events: [Move] },
  ],
  onConnect: (connected) => connected.join("chat"),
});
listed.on("game", "move", ({ data }) => expectTypeOf(data).toEqualTypeOf<number>());
// @ts-expect-error The rooms of a list have their own events.
(await createDialogueClient<typeof listed>({ url: "" }).join("chat")).trigger("move", "1");
// @ts-expect-error The data does not match.
listed.createRoom({ id: "new", name: "New", events: [Move] })?.trigger("move", 1);
const widened = [{ id: "chat", name: "Chat", events: [Message] }];
createDialogue({ rooms: widened }).trigger("made-later", Move, "1");
