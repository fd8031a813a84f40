import { GATEWAY_OPTIONS, HELP_OPTION, type Options } from "../arguments.ts";
import { plainCommand } from "../command.ts";
import { SETTING_OPTIONS } from "../options/agent-settings.ts";
import { AGENT_AND_NAME_OPTIONS, MCP_CONFIG_OPTION, REPOSITORY_OPTION, SOURCE_OPTIONS } from "../options/shared-options.ts";
import { CONTINUE_OPTION } from "../session-reference.ts";

export const CHAT_OPTIONS = {
  ...GATEWAY_OPTIONS,
  session: { value: "ID", about: "join this session and show its history (default: create a session)" },
  ...CONTINUE_OPTION,
  ...AGENT_AND_NAME_OPTIONS,
  ...SOURCE_OPTIONS,
  repository: REPOSITORY_OPTION,
  ...SETTING_OPTIONS,
  ...MCP_CONFIG_OPTION,
  ...HELP_OPTION,
} as const satisfies Options;

export const COMMANDS = [
  plainCommand({
    name: "chat",
    about: "talk to an agent in the terminal",
    example: "diminuendo chat --agent echo",
    options: CHAT_OPTIONS,
    program: () => "clients/cli/chat",
  }),
];
