import { expect, test, vi } from "vitest";
import { subscriberLookup } from "./routine-entries.ts";

test.each([
  ["a routine entry", [], "acme", 2, "turn.completed", 1],
  ["another entry", [], "acme", 2, "webhook.created", 2],
  ["an entry that another gateway has read", [], "acme", 3, "turn.completed", 2],
  ["an entry of another tenant", [], "other", 2, "turn.completed", 2],
  ["a routine entry of a tenant with subscribers", ["webhook"], "acme", 2, "turn.completed", 2],
])("queries for subscribers after %s", async (_name, subscribers: string[], tenantId, sequence, type, queries) => {
  const query = vi.fn(async () => subscribers);
  const lookUp = subscriberLookup(query);
  await lookUp("acme", [{ sequence: 1, type: "turn.started" }]);
  expect(await lookUp(tenantId, [{ sequence, type }])).toEqual(subscribers);
  expect(query).toHaveBeenCalledTimes(queries);
});
