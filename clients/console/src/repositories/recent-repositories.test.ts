import { expect, test } from "vitest";
import { recentFirst } from "./recent-repositories.ts";

const named = (name: string) => ({ owner: "acme", name });

test("the repositories that were chosen last come first, all others keep their order", () => {
  const items = ["a", "b", "c", "d"].map(named);
  expect(recentFirst(items, [named("d"), named("gone"), named("b")]).map(({ name }) => name)).toEqual(["d", "b", "a", "c"]);
  expect(recentFirst(items, [{ owner: "globex", name: "d" }])).toEqual(items);
});
