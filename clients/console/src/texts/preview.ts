import { paneText } from "./pane.ts";

/** Texts of the tab Preview, and of rendered HTML. */
export const previewText = {
  previewTab: paneText.previewTab,
  reload: "Reload the preview",
  newTab: "Open in a new tab",
  port: "Port",
  portNumber: (port: number) => `Port ${port}`,
  address: "Path or address",
  addressExample: "localhost:3000/path",
  badAddress: "Enter a path, a port, or an address such as localhost:3000/path.",
  frameOf: (port: number) => `Application on port ${port}`,
  nothingListens: "No application is running",
  howToStart: "Start a server, and its page appears here.",
  run: (command: string) => `Start with ${command}`,
  waiting: (command = "") => `Waiting for ${command} to open a port…`,
  exited: (command = "", code: number | null = null) => (code === null ? `${command} was killed.` : `${command} exited with code ${code}.`),
  askAgent: "Ask the agent",
  startPrompt: "Start the development server in the background, and tell me its address.",
  showOutput: "Show its output",
} as const;
