import { expect, test } from "vitest";
import { AuditList_query } from "../generated/gateway/parameter-validators.js";
import { explain } from "../generated/runtime/validation.ts";
import { directReferences, schemaReferences } from "./protocol/src/emit/schema-references.ts";
import { GATEWAY } from "./test/gateway-model.ts";

test.each([
  ["2027-03-01T00:00:00Z", "2027-03-01T00:00:00.000Z"],
  ["2027-03-01t00:00:00.5z", "2027-03-01T00:00:00.500Z"],
  ["2027-03-01 00:30:00.123987654+01:00", "2027-02-28T23:30:00.123Z"],
  ["2027-03-01T00:30:00 01:00", "2027-02-28T23:30:00.000Z"],
  ["2028-02-29T20:00:00-05:30", "2028-03-01T01:30:00.000Z"],
  ["1990-12-31T15:59:60-08:00", "1990-12-31T23:59:59.999Z"],
  ["0001-01-01T00:00:00-00:00", "0001-01-01T00:00:00.000Z"],
  ["9999-12-31T23:59:59-01:00", "9999-12-31T23:59:59.999Z"],
])("a handler gets the time %s as %s", (from, utc) => {
  const query = { from };
  expect(AuditList_query(query)).toBe(true);
  expect(query.from).toBe(utc);
});

test.each([
  "2027-02-29T00:00:00.000Z",
  "2027-13-01T00:00:00Z",
  "2027-03-01T24:00:00Z",
  "2027-03-01T12:00:60Z",
  "2027-03-01T12:00:00+24:00",
  "2027-03-01T12:00:00",
  "2027-03-01",
  "",
])("the time %j is rejected in plain words", (from) => {
  expect(AuditList_query({ from })).toBe(false);
  expect(explain(AuditList_query.errors)).toEqual([
    { path: "/from", message: expect.stringContaining("must be an existing date and time") },
  ]);
});

test("nothing that callers send has the type Instant, whose pattern is that of results", () => {
  const { operations, messages, methods } = GATEWAY;
  const ofRest = operations.flatMap(({ body, parameters }) => [body ?? {}, ...parameters.map(({ schema }) => schema)]);
  const sent = [...ofRest.flatMap(directReferences), ...messages.map(({ model }) => model), ...methods.map(({ params }) => params)];
  expect(schemaReferences(GATEWAY, sent)).not.toContain("Instant");
});
