import { expect, test } from "vitest";
import { CostCounter, type FormerCost } from "./cost-counter.ts";

const usd = (amount: number) => ({ amount: String(amount), currency: "USD" });

/** Runs processes of an agent one after the other. Each has turns, each turn the totals that it reports. Returns the costs of the turns. */
function costsOf(...processes: number[][][]): number[] {
  let stored: FormerCost | undefined;
  return processes.flatMap((turns) => {
    const counter = new CostCounter();
    if (stored !== undefined) counter.continueFrom(stored);
    return turns.map((totals) => {
      counter.beginTurn();
      for (const total of totals) counter.report(usd(total));
      counter.answered(true);
      stored = counter.state ?? stored;
      return Number(counter.turn?.amount);
    });
  });
}

test.each([
  ["continues its total", [[[2], [5]], [[6], [8]], [[9]]], [2, 3, 1, 2, 1]],
  ["repeats its total before it adds to it", [[[2]], [[2, 3]]], [2, 1]],
  ["adds nothing to a total of several turns", [[[2], [5]], [[5]]], [2, 3, 0]],
  [
    "counts from zero",
    [
      [[2], [5]],
      [[1], [7]],
    ],
    [2, 3, 1, 6],
  ],
  ["counts from zero beyond the former total within a turn", [[[2]], [[1, 7]]], [2, 7]],
  ["counts from zero, with a fixed price", [[[1]], [[1]], [[1], [2]]], [1, 1, 1, 1]],
  ["continues from the total that it saved before it was killed", [[[5]], [[8], [12]], [[6]]], [5, 3, 4, 1]],
  ["reports zero when it crashes", [[[5], [0]], [[6]]], [5, 0, 1]],
  ["reports a cost only with its next turn", [[[5]], [[], [7]]], [5, 0, 2]],
  ["clears its total within a turn", [[[5], [6, 1, 9]]], [5, 10]],
])("each cost counts once for an agent that %s", (_name, processes, costs) => {
  expect(costsOf(...processes)).toEqual(costs);
});

test("a total that the agent replays overrides the stored one", () => {
  const counter = new CostCounter();
  counter.replay(usd(0));
  counter.continueFrom({ ...usd(2), initial: "0", isOneTurn: false });
  counter.beginTurn();
  counter.report(usd(3));
  expect(counter.turn).toEqual(usd(3));
});

test("the cost of a running turn is unknown until it is reported, so that its tokens count against limits", () => {
  const counter = new CostCounter();
  counter.beginTurn();
  counter.report(usd(3));
  counter.beginTurn();
  expect(counter.turn).toBeUndefined();
});

test("a prompt without work does not pay for the total that it repeats", () => {
  const counter = new CostCounter();
  counter.continueFrom({ ...usd(2), initial: "0", isOneTurn: true });
  counter.beginTurn();
  counter.report(usd(2));
  counter.answered(false);
  expect(counter.turn).toEqual(usd(0));
});
