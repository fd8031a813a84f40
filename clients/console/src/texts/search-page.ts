import { number } from "../page/format.ts";

/** Texts of the search. */
export const searchText = {
  title: "Search",
  field: "Words to find",
  hint: 'Finds sessions, messages, commands and their output, changed paths, files, skills, automations, settings and entries of the journal. Put "exact words" in quotes.',
  allResults: "All results and filters",
  results: (total: number, isMore: boolean) => `${number(total)}${isMore ? "+" : ""} ${total === 1 ? "result" : "results"}`,
  building: "The index is being built. More results may follow.",
  more: "Show more",
  clear: "Remove the filters",
  similar: "similar meaning",
  agent: "the agent",
  origins: {
    message: (author: string) => `From ${author}`,
    tool_call: (author: string) => `Tool call of ${author}`,
    file_change: (author: string) => `Changed by ${author}`,
  },
  types: {
    session: "Session",
    message: "Message",
    file: "File",
    skill: "Skill",
    automation: "Automation",
    setting: "Setting",
    entry: "Journal",
  },
  facets: { type: "Kind", agentType: "Agent", projectId: "Project", userId: "Person", month: "Month" },
  any: "All",
} as const;
