/** Texts of the navigation, the list of sessions and the choices for a new task. */
export const navigationText = {
  pages: "Pages",
  agentsAndModels: "Agents and models",
  otherSessions: "Other sessions",
  unread: "Unread",
  asksPermission: "asks for permission",
  asksQuestion: "asks a question",
  pullRequest: "Pull request",
  pullRequestStates: { merged: "Merged", closed: "Closed" },
  checkFailed: "a check failed",
  checksRun: "checks are running",
  model: "Model",
  byDefault: "Default",
  notOffered: (value: string) => `${value} (not offered)`,
  noChoice: "This agent offers no choice.",
  on: "On",
  off: "Off",
} as const;
