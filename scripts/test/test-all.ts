import { expect, test } from "vitest";
import { onlyChanged } from "./only-changed.ts";

/** A name, or a row that begins with a name. */
type Case = string | readonly [name: string, ...rest: unknown[]];

/**
 * Declares one test that checks all cases, names each one that fails, and fails if there is none. Use it in place of `test.each` for
 * cases that come from the spec or from files: each declared test costs Vitest more than such a check.
 */
export function testAll<One extends Case>(title: string, cases: readonly One[], check: (one: One) => void): void {
  test(title, () => {
    expect(cases.length, "number of cases").toBeGreaterThan(0);
    const failures = cases.flatMap((one) => {
      try {
        check(one);
        return [];
      } catch (error) {
        return [withName(error, typeof one === "string" ? one : one[0])];
      }
    });
    if (failures.length > 0) throw new AggregateError(failures);
  });
}

/** Like `testAll`, for cases whose names contain a type of the spec. `npm run spec:check` checks only those of changed types. */
export function testChanged<One extends Exclude<Case, string>>(title: string, cases: readonly One[], check: (one: One) => void): void {
  const changed = onlyChanged(cases, ([name]) => name.replace("/", " "));
  testAll(title, changed, check);
}

function withName(thrown: unknown, name: string): Error {
  const error = thrown instanceof Error ? thrown : new Error(String(thrown));
  error.message = `${name}: ${error.message}`;
  return error;
}
