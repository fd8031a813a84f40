import type { Choice, RequestPost } from "../../integrations/conversations/post.ts";

/** An answer that people can give without opening the session. */
export interface OfferedChoice {
  readonly label: string;
  /** Index of the choice in the request. */
  readonly value: string;
}

/**
 * Returns the answers to a request that can be given without seeing all of it: each of those to a question, and the rejections of a
 * permission. Nobody grants a permission without having seen the whole command. Pure.
 */
export function offeredChoices({ choices }: Pick<RequestPost, "choices">): OfferedChoice[] {
  return choices.flatMap((choice, index) => (isOffered(choice) ? [{ label: choice.label, value: String(index) }] : []));
}

/** Returns an offered choice by its value; null if it is not offered. Pure. */
export function findOfferedChoice({ choices }: Pick<RequestPost, "choices">, value: string): Choice | null {
  const choice = /^\d{1,4}$/.test(value) ? choices[Number(value)] : undefined;
  return choice !== undefined && isOffered(choice) ? choice : null;
}

function isOffered({ effect }: Choice): boolean {
  return effect !== "allow";
}
