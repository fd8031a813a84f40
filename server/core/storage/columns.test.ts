import { expect, test } from "vitest";
import { type Columns, flag, fromRow, group, json, toSql } from "./columns.ts";

interface Report {
  id: string;
  isSent: boolean;
  tags: string[] | null;
  cost: { amount: number; currency: string } | null;
}

const COLUMNS: Columns<Report> = {
  id: "id",
  isSent: flag("is_sent"),
  tags: json("tags"),
  cost: group({ amount: "cost_amount", currency: "cost_currency" }),
};

test.each([
  [{ id: "a", isSent: true, tags: ["x"], cost: { amount: 0, currency: "EUR" } }, ["a", 1, '["x"]', 0, "EUR"]],
  [{ id: "", isSent: false, tags: null, cost: null }, ["", 0, null, null, null]],
])("%j is read as it was written", (report, stored) => {
  const { names, placeholders, values } = toSql(COLUMNS, report);
  expect([names, placeholders, values]).toEqual(["id, is_sent, tags, cost_amount, cost_currency", "?, ?, ?, ?, ?", stored]);
  expect(fromRow(COLUMNS, Object.fromEntries(names.split(", ").map((name, at) => [name, values[at] ?? null])))).toEqual(report);
});

test("an update writes only the given fields that have a column", () => {
  const change = { tags: null, isSent: true, "id = 1 --": "unknown" };
  expect(toSql(COLUMNS, change)).toMatchObject({ assignments: "is_sent = ?, tags = ?", values: [1, null] });
});

test("a missing column is an error", () => {
  expect(() => fromRow(COLUMNS, { id: "a" })).toThrow('no column "is_sent"');
});
