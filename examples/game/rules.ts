export const COLUMNS = 7;
export const ROWS = 6;

export type Colour = "red" | "yellow";

/** State of a round. */
export interface Game {
  /** Discs of each column, from the bottom. */
  readonly columns: readonly (readonly Colour[])[];
  /** Colour whose turn it is, or that has won. */
  readonly colour: Colour;
  /** IDs of the users who play the colours. */
  readonly players: Readonly<Partial<Record<Colour, string>>>;
  /** Column and row of the discs that have won; empty until then. */
  readonly winning: readonly (readonly [number, number])[];
  readonly isOver: boolean;
}

export const NEW_GAME: Game = {
  columns: Array.from({ length: COLUMNS }, () => []),
  colour: "red",
  players: {},
  winning: [],
  isOver: false,
};

const DIRECTIONS = [
  [1, 0],
  [0, 1],
  [1, 1],
  [1, -1],
] as const;

/**
 * Drops a disc. Returns the new state, or the reason why the move is not allowed. Pure.
 *
 * @param isPresent whether a user is still there. Anybody can take over the colour of somebody who has left.
 */
export function drop(game: Game, userId: string, column: number, isPresent: (userId: string) => boolean): Game | string {
  const { colour } = game;
  const player = game.players[colour] ?? userId;
  const discs = game.columns[column];
  if (game.isOver) return "The round is over.";
  if (player !== userId && isPresent(player)) return "It is not your turn.";
  if (discs === undefined || discs.length === ROWS) return "This column is full.";
  const columns = game.columns.with(column, [...discs, colour]);
  const winning = lineThrough(columns, column, discs.length);
  const isOver = winning.length > 0 || columns.every(({ length }) => length === ROWS);
  const next = colour === "red" ? "yellow" : "red";
  return { columns, colour: isOver ? colour : next, players: { ...game.players, [colour]: userId }, winning, isOver };
}

/** Returns four discs of one colour in a line through a cell; none if there are none. */
function lineThrough(columns: Game["columns"], column: number, row: number): Game["winning"] {
  const steps = [0, 1, 2, 3];
  const lines = DIRECTIONS.flatMap(([right, up]) =>
    steps.map((before) => steps.map((step) => [column + (step - before) * right, row + (step - before) * up] as const)),
  );
  return lines.find((line) => line.every(([x, y]) => columns[x]?.[y] === columns[column]?.[row])) ?? [];
}
