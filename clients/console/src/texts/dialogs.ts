import { text } from "./en.ts";

/** General texts, and those of the palette, the list of shortcuts and the sign-in, which the first page does not load. */
export const dialogsText = {
  ...text,
  findAnything: "Sessions, messages, files and commands",
  shortcuts: "Keyboard",
  shortcutsAreOff: "Keys without a modifier are switched off in the settings.",
  shortcutRows: [
    [["Ctrl", "K"], "Find sessions, messages, files and commands"],
    [["/"], "Go to the search field; in the text field, list the agent's commands"],
    [["@"], "In the text field, find a file"],
    [["N"], "New task"],
    [["J"], "Next session"],
    [["K"], "Previous session"],
    [["Enter"], "Send"],
    [["Shift", "Enter"], "New line"],
    [["Ctrl", "Enter"], "Send as the next task while the agent works"],
    [["1", "…", "9"], "Choose an answer of the open request"],
    [["Esc", "Esc"], "Stop the turn"],
    [["Alt", "↑"], "Turn before"],
    [["Alt", "↓"], "Turn after"],
    [["?"], "This list"],
  ] as [keys: string[], effect: string][],
  signIn: "Sign in",
  joinWhy: "You are invited. Sign in to join.",
  joinedAlready: "I am a member already",
  signInWith: (issuer: string) => `Sign in with ${issuer}`,
  token: "Access token",
  tokenIsKept: "It stays in the memory of this page, and is gone when you reload it.",
  signInWithToken: "Continue",
  useToken: "Use an access token",
  useTheme: (theme: string) => `Theme: ${theme}`,
} as const;
