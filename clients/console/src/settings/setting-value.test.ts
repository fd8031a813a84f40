import * as fc from "fast-check";
import { expect, test } from "vitest";
import { readValue, writtenValue } from "./setting-value.ts";

test("a value that is typed as it is shown stays the same", async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), (value) => {
      expect(JSON.stringify(readValue(writtenValue(value)))).toBe(JSON.stringify(value));
    }),
  );
  for (const value of ["", "12", "true", '"quoted"', "plain text", "{"]) expect(readValue(writtenValue(value))).toBe(value);
  expect(writtenValue("plain text")).toBe("plain text");
});
