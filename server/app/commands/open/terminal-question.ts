import { createInterface } from "node:readline";

/** Asks a question, and returns whether the answer is yes. The end of input, Ctrl-C and the signal mean no. */
export async function isAnsweredYes(question: string, signal: AbortSignal): Promise<boolean> {
  // Raw mode would lose an end of input that has arrived before the question.
  const input = createInterface({ input: process.stdin, terminal: false, signal });
  const close = () => input.close();
  process.once("SIGINT", close);
  process.stdout.write(`${question} [y/N] `);
  const answer = await new Promise<string | undefined>((resolve) => {
    input
      .once("line", resolve)
      .once("close", () => resolve(undefined))
      .on("error", close);
  });
  process.off("SIGINT", close);
  close();
  if (answer === undefined) process.stdout.write("\n");
  return /^y(es)?$/i.test(answer?.trim() ?? "");
}
