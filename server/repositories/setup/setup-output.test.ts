import { expect, test } from "vitest";
import { SetupOutput } from "./setup-output.ts";

test("the overwritten states of a progress bar are not sent, and do not count towards the limit", () => {
  const output = new SetupOutput(20_000);
  for (let step = 1; step <= 5000; step++) output.add(`\r${step} of 5000`);
  expect(output.take(true)).toEqual(["5000 of 5000"]);
  expect(output.isTruncated).toBe(false);
});

const TAIL = 16_384;

test.for([
  [0, ""],
  [1, "\n[1 characters of output omitted]\n"],
  [TAIL + 2, `\n[${TAIL + 2} characters of output omitted]\n`],
] as const)("output that exceeds the limit by %i keeps its start and its end", ([excess, notice]) => {
  const output = new SetupOutput(TAIL + 5);
  const sent = ["abc", "de", "x".repeat(excess), "y".repeat(TAIL - 1), "z"].map((text) => {
    output.add(text);
    return output.take(false);
  });
  expect(sent).toEqual([["abc"], ["de"], [], [], []]);
  const end = `${"y".repeat(TAIL - 1)}z`;
  expect([output.take(true).join(""), output.tail, output.isTruncated]).toEqual([notice + end, end, excess > 0]);
});

test("neither an event nor the limit divides a character, and the order is kept", () => {
  const long = new SetupOutput();
  long.add(`${"a".repeat(TAIL - 1)}😀${"b".repeat(TAIL - 1)}`);
  expect(long.take(false).map(({ length }) => length)).toEqual([TAIL - 1, TAIL, 1]);
  expect(long.tail).toBe(`😀${"b".repeat(TAIL - 1)}`);
  const short = new SetupOutput(TAIL + 2);
  short.add("a😀");
  expect(short.take(false)).toEqual(["a"]);
  short.add("b");
  expect([short.take(false), short.take(true)]).toEqual([[], ["😀b"]]);
});
