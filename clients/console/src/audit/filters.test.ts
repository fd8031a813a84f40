import { expect, test } from "vitest";
import { auditRequest, filterQuery, NO_FILTERS, readFilters } from "./filters.ts";

test("filters stand in the address, and invalid ones are ignored", () => {
  const filters = { ...NO_FILTERS, search: "jonas & role", actor: "user:ada", kind: "members", from: "2030-01-31" };
  expect(filterQuery(filters)).toBe("?search=jonas+%26+role&actor=user%3Aada&kind=members&from=2030-01-31");
  expect(readFilters(filterQuery(filters))).toEqual(filters);
  expect(filterQuery(NO_FILTERS)).toBe("");
  expect(readFilters("?kind=toString&from=2030-13-01&to=yesterday&other=1")).toEqual(NO_FILTERS);
});

test("the last day belongs to the period", () => {
  const { from = "", to = "" } = auditRequest({ ...NO_FILTERS, from: "2030-01-31", to: "2030-01-31" });
  expect(Date.parse(to) - Date.parse(from)).toBe(86_400_000);
  expect(new Date(from).getDate()).toBe(31);
  expect(auditRequest({ ...NO_FILTERS, search: " " })).toEqual({});
});
