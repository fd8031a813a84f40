import { expect, test } from "vitest";
import { missedDeliveries } from "./webhook-deliveries.ts";

test("only deliveries on which the gateway has never decided are repeated, the oldest first and ten times at most", () => {
  const history = { down: [0], full: [502, 429], repeated: [502, 202], paused: [502, 409], forged: [401], hopeless: Array(10).fill(500) };
  const attempts = Object.entries(history).flatMap(([guid, statuses]) =>
    statuses.map((status: number) => ({ id: 1, guid, status_code: status, event: "issues", delivered_at: "" })),
  );
  expect(missedDeliveries(attempts.reverse()).map(({ guid }) => guid)).toEqual(["down", "full"]);
});
