import { count } from "./en.ts";

/** Texts of the turns of a conversation. */
export const turnText = {
  nameLoading: "…",
  you: "You",
  showAll: (lines: number, characters: number) =>
    `Show all ${lines > 1 ? count(lines, "line", "lines") : count(characters, "character", "characters")}`,
  showLess: "Show less",
  changes: "Changes",
  changesOfTurn: "Changes of this turn",
  fork: "Fork",
  forking: "Forking …",
  forkWhy: "Continues in a new session, with the conversation and the files as they were after this turn",
  forkOf: (name: string) => `Fork of ${name}`,
  compare: "Compare",
  compareWhy: "Gives the next prompt to several agents, each with the conversation and the files as they were after this turn",
  notAllowed: "not allowed",
  contextUsed: (tokens: string) => `Context: ${tokens}`,
} as const;
