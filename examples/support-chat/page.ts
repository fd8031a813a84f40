import { DiminuendoClient, JoinedRoom, type RoomEvent } from "../../clients/typescript/src/index.ts";
import { element, find, showStatus } from "../shared/elements.ts";

/** Set by `main.ts`. */
declare const GATEWAY_URL: string;

const messages = find("#messages");
const problem = find("#problem");
const input = find<HTMLInputElement>("input");
const greeting = [...messages.children];

let roomId = "";
/** Gets a token from the shop. The client calls it for each connection, and before a token expires. */
async function token(): Promise<string> {
  const issued = (await (await fetch("/chat-token")).json()) as { roomId: string; token: string };
  roomId = issued.roomId;
  return issued.token;
}

const client = new DiminuendoClient({ url: GATEWAY_URL, token, requestTimeoutMs: 90_000 });
client.on("state", ({ state }) => showStatus(state === "open" ? "The help desk is here" : null));
await client.connect();
const room = await JoinedRoom.join(client, roomId);

for (const event of room.joined.history?.toReversed() ?? []) show(event);
room.on("room_event", show);
room.on("reset", () => messages.replaceChildren(...greeting));
room.on("ended", () => find("#status").replaceChildren("The chat has ended"));

find<HTMLButtonElement>("button").disabled = false;
find("form").addEventListener("submit", (event) => {
  event.preventDefault();
  const text = input.value;
  input.value = "";
  room.trigger("message", { text }).catch((error: Error) => {
    problem.textContent = error.message;
    input.value ||= text;
  });
});

function show({ event, from, data }: RoomEvent): void {
  const isAgent = from.startsWith("agent:");
  find("#waiting").hidden = isAgent;
  problem.textContent = event === "agent.failed" && isAgent ? "The help desk cannot answer right now. Please try again." : "";
  if (event !== "message") return;
  messages.append(element("p", isAgent ? "bubble agent" : "bubble", (data as { text: string }).text));
  messages.scrollTop = messages.scrollHeight;
}
