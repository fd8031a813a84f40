import { createInterface } from "node:readline/promises";
import { UsageError } from "./errors.ts";

/** Asks a question in the terminal. Returns whether the answer is yes. @throws UsageError without a terminal */
export async function isConfirmed(question: string): Promise<boolean> {
  return isYes(await askToConfirm(`${question} [y/N]`, "--yes"));
}

export function isYes(answer: string): boolean {
  return /^y(es)?$/i.test(answer.trim());
}

/**
 * Asks for a confirmation in the terminal, and returns the answer.
 *
 * @param option option that confirms without a question
 * @throws UsageError without a terminal
 */
export async function askToConfirm(question: string, option: string): Promise<string> {
  if (!process.stdin.isTTY || !process.stderr.isTTY)
    throw new UsageError(`Nobody can be asked without a terminal. Confirm with ${option}.`);
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  try {
    return (await terminal.question(`${question} `)).trim();
  } finally {
    terminal.close();
  }
}
