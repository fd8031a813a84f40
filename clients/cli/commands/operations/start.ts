import { HELP_OPTION, type Options } from "../../arguments.ts";
import { plainCommand } from "../../command.ts";
import { DATA_DIR_OPTION } from "../../options/shared-options.ts";

const START_OPTIONS = {
  port: { value: "PORT", about: "port to listen on (default: PORT, or 8080)", variable: "PORT" },
  ...DATA_DIR_OPTION,
  "agents-file": { value: "FILE", about: "agents to offer besides the built-in ones (default: AGENTS_FILE)", variable: "AGENTS_FILE" },
  ...HELP_OPTION,
} as const satisfies Options;

export const COMMANDS = [
  plainCommand({
    name: "start",
    about: "run the gateway",
    example: "diminuendo start --port 9000 --data-dir ~/diminuendo",
    details: "docs/reference/variables.md lists all settings, which are environment variables. Options take precedence over them.",
    options: START_OPTIONS,
    program: () => "server/serve",
  }),
];
