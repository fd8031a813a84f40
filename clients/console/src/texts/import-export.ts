/** Texts of the page with exports and imports, which are loaded when it is opened. */
export const importExportText = {
  export: "Export",
  exportWhy: "An archive takes your work to another gateway, or keeps it elsewhere. The values of credentials are not in it.",
  tenantWhy: "Sessions with their files, projects, uploads, skills, automations, settings, roles and rooms.",
  sessionsWhy: "Conversations with their workspaces and the versions of their files.",
  exportOf: (name: string) => `Export: ${name}`,
  extents: { tenant: "Everything", sessions: "All sessions" },
  archiveOf: { tenant: "Archive of everything", sessions: "Archive of all sessions", session: "Archive of one session" },
  download: "Download",
  downloadOf: (name: string, time: string) => `Download: ${name}, ${time}`,
  availableUntil: (date: string) => `available until ${date}`,
  expired: "expired",
  import: "Import",
  importWhy: "An import adds what is missing here and replaces nothing. The file is checked first, and you see what would happen.",
  file: "An archive, or your conversations with ChatGPT or Claude",
  fileWhy: "Drop the archive, conversations.json or a log here.",
  choose: "Choose a file",
  logs: "Your history of Claude Code or Codex",
  logsWhy: "Choose .claude or .codex, hidden in your home folder. Only the logs are uploaded, and the sessions are private.",
  chooseFolder: "Choose a folder",
  noLogs: "The folder has no logs of Claude Code or Codex.",
  uploading: (name: string) => `Uploading ${name}`,
  checkOf: (name: string) => `Check of ${name}`,
  importNow: "Import",
  importOf: (name: string) => `Import ${name}`,
  cancel: "Cancel",
  cancelOf: (name: string) => `Cancel: ${name}`,
  progressOf: (name: string) => `Progress: ${name}`,
  states: { queued: "Waiting", running: "Running", done: "Done", failed: "Failed", cancelled: "Cancelled" },
  problems: (errors: number, warnings: number) =>
    [...(errors === 0 ? [] : [counted(errors, "error")]), ...(warnings === 0 ? [] : [counted(warnings, "warning")])].join(", "),
  severities: { error: "Error", warning: "Warning" },
  more: "Show more",
  openSession: "Open the session",
  invite: "Not members here yet:",
  toMembers: "Invite them",
  credentials: "Credentials to enter again:",
  toCredentials: "Enter them",
};

function counted(count: number, noun: string): string {
  return `${count.toLocaleString("en")} ${noun}${count === 1 ? "" : "s"}`;
}
