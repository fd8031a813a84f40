import { createDialogueClient } from "../../packages/rooms/src/client/index.ts";
import { element, find, showStatus } from "../shared/elements.ts";
import type { App } from "./main.ts";
import { COLUMNS, type Game, NEW_GAME, ROWS } from "./rules.ts";

const NAMES = { red: "Red", yellow: "Yellow" };

const client = createDialogueClient<App>({ url: location.origin });
await client.connect();
const room = await client.join("table");

const columns = Array.from({ length: COLUMNS }, (_, column) => {
  const cells = Array.from({ length: ROWS }, () => element("span", "cell"));
  const button = element("button", "column", ...cells);
  button.addEventListener("click", () => room.trigger("drop", { column }));
  find("#board").append(button);
  return { button, cells };
});
find("#again").addEventListener("click", () => room.trigger("again", null));

const showPeople = () => showStatus(client.connected ? `${room.size} at the table` : null);
room.on("board", ({ data }) => draw(data));
room.onPresence(showPeople);
client.onConnect(showPeople);
client.onDisconnect(showPeople);
client.onError(({ code, message }) => {
  if (code === "VALIDATION_FAILED") find("#problem").textContent = message.replace(`[${code}] `, "");
});
showPeople();
draw(room.history.find((message) => message.event === "board")?.data ?? NEW_GAME);

function draw(game: Game): void {
  for (const [column, { button, cells }] of columns.entries()) {
    const discs = game.columns[column] ?? [];
    button.ariaLabel = `Column ${column + 1}: ${discs.join(", ") || "empty"}`;
    for (const [row, cell] of cells.entries()) {
      const isWinning = game.winning.some(([x, y]) => x === column && y === row);
      cell.className = `cell ${discs[row] ?? ""} ${isWinning ? "winning" : ""}`;
    }
  }
  find("#turn").textContent = summaryOf(game);
  find("#turn").className = game.isOver && game.winning.length === 0 ? "" : game.colour;
  find("#problem").textContent = "";
  find("#again").hidden = !game.isOver;
}

function summaryOf({ colour, players, winning, isOver }: Game): string {
  if (isOver) return winning.length > 0 ? `${NAMES[colour]} wins` : "A draw";
  return players[colour] === client.userId ? `Your turn, ${NAMES[colour]}` : `${NAMES[colour]} to play`;
}
