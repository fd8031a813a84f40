import { GATEWAY_OPTIONS, HELP_OPTION, type Options } from "../arguments.ts";

export const JSON_OPTION = { json: { about: "print JSON" } } as const satisfies Options;

export const COMMON = { ...JSON_OPTION, ...GATEWAY_OPTIONS, ...HELP_OPTION } as const;

export const PERMISSION_OPTION = {
  permission: { value: "NAME", about: "permission, for example session:read; repeat it for several", multiple: true },
} as const satisfies Options;

export const DATA_DIR_OPTION = {
  "data-dir": { value: "FOLDER", about: "folder for all data (default: DATA_DIR, or ./data)", variable: "DATA_DIR" },
} as const satisfies Options;

export const ACCEPT_LOSS_OPTION = {
  "accept-loss": { about: "continue although files of sessions are only on a worker's disk, and not in the bucket" },
} as const satisfies Options;

export const AGENT_AND_NAME_OPTIONS = {
  agent: { value: "TYPE", about: "agent of the new session, as listed by diminuendo agents (default: that of the gateway)" },
  name: { value: "NAME", about: "name of the new session" },
} as const satisfies Options;

export const REPOSITORY_OPTION = {
  value: "OWNER/NAME[@REF]",
  about: "repository of GitHub that the new session begins with, optionally with a branch or tag; it is registered if needed",
} as const;

export const SOURCE_OPTIONS = {
  source: {
    value: "REPOSITORY[@REF][#PR]",
    about:
      "registered repository to begin with, by name, ID or folder, optionally with a branch or tag, or the number or URL of a pull request",
  },
  uncommitted: { about: "with --source: also copy the uncommitted files of the folder" },
} as const satisfies Options;

export const MCP_CONFIG_OPTION = {
  "mcp-config": { value: "FILE", about: "JSON file with the mcpServers of the new session, such as .mcp.json" },
} as const satisfies Options;

export const DETACH_OPTION = { detach: { short: "d", about: "print the ID instead of waiting for the results" } } as const;

export const OUTPUT_OPTION = {
  output: { short: "o", value: "FILE", about: "write to this file instead of standard output" },
} as const satisfies Options;

/** Options of commands that work on the gateway's data folder. */
export const HOST_OPTIONS = { ...JSON_OPTION, ...DATA_DIR_OPTION, ...HELP_OPTION } as const;

export const SESSION = { name: "SESSION", isSession: true } as const;
