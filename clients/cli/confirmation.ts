import { hash } from "node:crypto";
import { createInterface } from "node:readline/promises";
import { UsageError } from "./errors.ts";

/** Number of hexadecimal digits of a code for `--accept`. */
const CODE_LENGTH = 16;

/** Returns the code by which `--accept` names exactly the value that was shown. Pure. */
export function acceptanceCode(shown: unknown): string {
  return hash("sha256", JSON.stringify(shown)).slice(0, CODE_LENGTH);
}

export function hasTerminal(): boolean {
  return process.stdin.isTTY && process.stderr.isTTY;
}

/** Whether no standard stream is redirected. Otherwise the command is part of a script, and the current folder selects nothing. */
export function isInteractive(): boolean {
  return Boolean(hasTerminal() && process.stdout.isTTY);
}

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
  if (!hasTerminal()) throw new UsageError(`Nobody can be asked without a terminal. Confirm with ${option}.`);
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  try {
    return (await terminal.question(`${question} `)).trim();
  } finally {
    terminal.close();
  }
}
