import { startOf } from "./tools/result-text.ts";

/** Maximum length of the prompt and of the answer that a model reads to name a session, in UTF-16 units. */
const READ_UNITS = 2_000;

/** Maximum length of a title, in tokens. */
export const TITLE_TOKENS = 20;

/** The first turn of a session. */
export interface FirstTurn {
  readonly prompt: string;
  readonly answer: string;
}

/** Returns the question by which a model names a session. */
export function titleQuestion({ prompt, answer }: FirstTurn): string {
  const turn = `<prompt>\n${startOf(prompt, READ_UNITS)}\n</prompt>\n<answer>\n${startOf(answer, READ_UNITS)}\n</answer>`;
  return `Name the conversation below in its own language, in 2 to 6 words. Write the name only.\n\n${turn}`;
}
