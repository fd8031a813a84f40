import { text } from "./en.ts";

/** General texts, and those of the settings, which the first page does not load. */
export const settingsText = {
  ...text,
  accountWays: "Passkeys, password and signed-in devices",
  manage: "Manage",
  appearance: "Appearance",
  theme: "Theme",
  singleKeys: "Single-key shortcuts",
  singleKeysWhy: "Keys without a modifier, such as N for a new task. Press ? to see all.",
  notify: "Notify me when an agent needs me",
  notifyWhy: "While this page is open but hidden.",
  notificationsAreBlocked: "This browser blocks notifications of this page. Allow them in its settings.",
  notificationsNeedHttps: "This browser shows notifications only of pages that are loaded with HTTPS.",
  signedInAs: (person: string, tenant: string, role: string) => `${person} · ${tenant} · ${role}`,
  reallyRemoveDevice: (name: string) => `Remove ${name} with its settings? This cannot be undone.`,
  configuration: "Configuration",
  configurationWhy: "Settings of the tenant, which all its clients share.",
  noSettings: "There are no settings yet.",
  key: "Key",
  onlyAdminsConfigure: "Owners and administrators change these settings.",
  settingSaved: (key: string) => `${key} is saved.`,
  settingDeleted: (key: string) => `${key} is deleted.`,
  undo: "Undo",
  deleteSetting: (key: string) => `Delete ${key}`,
} as const;
