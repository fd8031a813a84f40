/** Texts of the page about credentials, which are loaded when it is opened. */
export const credentialsText = {
  why: "Keys, tokens and passwords for agents. They are stored encrypted, and nobody can read them here.",
  none: "There are no credentials yet.",
  find: "Find a credential",
  add: "Add a credential",
  addTitle: "New credential",
  name: "Name",
  nameHint: "Of the environment variable that agents receive, such as GITLAB_TOKEN.",
  value: "Value",
  valueHint: "Agents receive it with their next start.",
  exists: (name: string) => `There is a credential “${name}” already. Replace its value in the list.`,
  save: "Save",
  replace: "Replace the value",
  replaceTitle: (name: string) => `Replace the value of “${name}”`,
  delete: "Delete",
  deleteTitle: (name: string) => `Delete “${name}”?`,
  deleteWhy: "Agents that need it can no longer start. Running ones keep its value until their turn ends.",
  cancel: "Cancel",
  actionsFor: (name: string) => `Actions for ${name}`,
  usedBy: (names: string) => `for ${names}`,
  mcpServer: (name: string) => `the MCP server ${name}`,
  unused: "for no agent",
  usedAt: (time: string) => `last used ${time}`,
  neverUsed: "not used yet",
  changed: (date: string, by: string) => `changed ${date} by ${by}`,
} as const;

/** Texts of the page about the person's own keys and sign-ins. */
export const myKeysText = {
  why: "Sessions that you create use these in place of those of the tenant. Others can read and fork such a session, but only you can prompt it.",
  keys: "Keys",
  noKeys: "No agent takes a key.",
  notStored: "not stored",
  add: "Add",
  replace: "Replace",
  store: (name: string, isStored: boolean) => `${isStored ? "Replace" : "Add"} ${name}`,
  keyTitle: (name: string) => `Your own ${name}`,
  delete: (name: string) => `Delete ${name}`,
  deleteWhy: "From their next turn on, your sessions use the key of the tenant or the operator, if there is one.",
  signIns: "Sign-ins",
  noSignIns: "No agent has a sign-in.",
  notSignedIn: "Not signed in",
  signedIn: (date: string) => `Signed in ${date}`,
  signInTo: (name: string) => `Sign in to ${name}`,
  signOutOf: (name: string) => `Sign out of ${name}`,
} as const;

/** Texts for the personal session of somebody else. */
export const personalSessionText = {
  why: "This session uses a personal key or sign-in of its creator.",
  fork: "Continue in a fork",
  stop: "Stop the turn",
} as const;
