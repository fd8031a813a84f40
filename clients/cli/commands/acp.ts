import { GATEWAY_OPTIONS, HELP_OPTION, type Options } from "../arguments.ts";
import { plainCommand } from "../command.ts";

export const ACP_OPTIONS = {
  ...GATEWAY_OPTIONS,
  "token-file": { value: "FILE", about: "file with the token; read again if the gateway rejects the current one" },
  agent: { value: "TYPE", about: "agent of new sessions (default: chosen by the gateway)" },
  verbose: { about: "log details to standard error" },
  ...HELP_OPTION,
} as const satisfies Options;

export const COMMANDS = [
  plainCommand({
    name: "acp",
    about: "connect an editor to the gateway's agents",
    example: "diminuendo acp --agent claude",
    options: ACP_OPTIONS,
    program: () => "clients/cli/acp/main",
  }),
];
