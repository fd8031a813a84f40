import type { RequestProgress } from "#sdk";
import { harmless } from "../style.ts";

let printed = "";

/** Prints each step of a slow request once, and the last line of its output whenever that changes. */
export function printProgress({ step, output = [] }: Pick<RequestProgress, "step"> & Partial<RequestProgress>): void {
  const line = output.length === 0 ? `${step}…` : `  ${output.at(-1)}`;
  if (line !== printed) process.stderr.write(`${harmless(line)}\n`);
  printed = line;
}
