import type { NewSession } from "#sdk";
import { SCALARS } from "../../generated/gateway/scalars.ts";

/** Number of words of a task that name its branch. */
const BRANCH_WORDS = 5;

/** Returns a name that distinguishes a fork from its original. Pure. */
export function forkName(original: string): string {
  return [...`Fork of ${original}`].slice(0, SCALARS.SessionName.maxLength).join("");
}

/** Names the branch of a new session after the first words of its prompt. A name would keep the agent from choosing a title. Pure. */
export function branchHintOf(prompt: string): Pick<NewSession, "branchHint"> {
  const words = prompt.match(/[\p{L}\p{M}\p{N}]{1,30}/gu)?.slice(0, BRANCH_WORDS);
  return words === undefined ? {} : { branchHint: words.join(" ") };
}
