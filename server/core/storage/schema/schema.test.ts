import { expect, test } from "vitest";
import { orderMigrations } from "./schema.ts";

const migration = (version: number, part = 1) => ({ database: "platform", version, part, sql: `${version}.${part}` }) as const;

test("migrations follow those of storage, by version and part", () => {
  expect(orderMigrations([migration(3), migration(2, 2), migration(2)]).platform.slice(1)).toEqual(["2.1\n2.2", "3.1"]);
});

test.each([
  ["a missing version", [migration(2), migration(4)]],
  ["a repeated version", [migration(2), migration(2)]],
  ["a version of storage", [migration(1, 2)]],
  ["a missing part", [migration(2), migration(2, 3)]],
  ["a repeated part", [migration(2), migration(2, 2), migration(2, 2)]],
])("%s is rejected", (_name, migrations) => {
  expect(() => orderMigrations(migrations)).toThrow("is declared twice or follows a gap");
});
