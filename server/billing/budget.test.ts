import { expect, test, vi } from "vitest";
import { limitsFor } from "./budget.ts";

const NOW = Date.parse("2027-02-10T23:59:59.999Z");

test("limits apply to the day and the month in UTC", () => {
  vi.stubEnv("TZ", "Pacific/Auckland");
  const budget = { tenant: { day: { soft: "1", hard: "2" }, month: {} }, eachMember: { day: { soft: "3" }, month: { hard: "0" } } };
  const day = { period: "day", name: "2027-02-10", endsAt: NOW + 1 };
  expect(limitsFor(budget, "ada", NOW)).toEqual([
    { ...day, userId: "", soft: 1_000_000, hard: 2_000_000 },
    { ...day, userId: "ada", soft: 3_000_000, hard: null },
    { period: "month", name: "2027-02", userId: "ada", soft: null, hard: 0, endsAt: Date.parse("2027-03-01T00:00:00Z") },
  ]);
});

test.each([
  ["ada", [9, 1, 2]],
  ["bob", [9, 1, 5]],
  ["eve", [9, 3, 5]],
  ["joe", [9, 1, 5]],
  ["kim", [9, 1, 5]],
  ["constructor", [9, 1, 5]],
])("an own limit replaces only the same one for each member: %s has %j", (userId, credits) => {
  const budget = {
    tenant: { day: { hard: "9" } },
    eachMember: { day: { hard: "1" }, month: { hard: "5" } },
    members: { ada: { month: { hard: "2" } }, bob: {}, eve: { day: { hard: "3" } }, joe: { day: { soft: "0.5" } } },
  };
  expect(limitsFor(budget, userId, NOW).map(({ hard }) => hard)).toEqual(credits.map((amount) => amount * 1e6));
});
