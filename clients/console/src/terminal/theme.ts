import { computed } from "@preact/signals";
import type { ITheme } from "@xterm/xterm";
import { isDarkTheme } from "../page/layout.ts";

const LIGHT: ITheme = {
  background: "#ffffff",
  foreground: "#211e1a",
  cursor: "#211e1a",
  cursorAccent: "#ffffff",
  selectionBackground: "#0d647040",
  black: "#211e1a",
  red: "#a92a20",
  green: "#25693f",
  yellow: "#8a5a00",
  blue: "#1f56a8",
  magenta: "#8a3694",
  cyan: "#0d6470",
  white: "#cbc5bb",
  brightBlack: "#625c53",
  brightRed: "#c5352a",
  brightGreen: "#2b7d4a",
  brightYellow: "#9a6700",
  brightBlue: "#2a68c6",
  brightMagenta: "#a043ab",
  brightCyan: "#107887",
  brightWhite: "#f5f3ef",
};

const DARK: ITheme = {
  background: "#1d1b19",
  foreground: "#ece8e1",
  cursor: "#ece8e1",
  cursorAccent: "#1d1b19",
  selectionBackground: "#6cc3cf50",
  black: "#34302c",
  red: "#f4938a",
  green: "#7fcb98",
  yellow: "#f3c362",
  blue: "#8ab4f0",
  magenta: "#d7a0e0",
  cyan: "#6cc3cf",
  white: "#d8d3ca",
  brightBlack: "#aaa297",
  brightRed: "#f9b0a9",
  brightGreen: "#9fdcb3",
  brightYellow: "#f7d58f",
  brightBlue: "#abc9f5",
  brightMagenta: "#e5bdec",
  brightCyan: "#94d7e0",
  brightWhite: "#ffffff",
};

/** Colours of terminals in the console's current theme. `terminal.css` has the same backgrounds. */
export const terminalTheme = computed(() => (isDarkTheme.value ? DARK : LIGHT));
