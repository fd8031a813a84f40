import type { RepositoryReference, SettingValues } from "#sdk";
import { gatewayOf, parseArguments } from "../arguments.ts";
import { CHAT_OPTIONS } from "../commands/chat.ts";
import { UsageError } from "../errors.ts";
import { readSettings } from "../options/agent-settings.ts";
import { checkSource, readRepository, type SourceValues } from "../options/repository-options.ts";
import { sessionOptionOf } from "../session-reference.ts";

/** Options of the terminal client. */
export interface ChatOptions {
  url: string;
  token: string | null;
  /** Name or ID of the session to join, or a prefix of its ID; null if none is named. */
  sessionId: string | null;
  /** True to join the most recently used session. */
  continues?: boolean;
  /** Agent of a new session; null for the gateway's default. */
  agentType: string | null;
  name: string | null;
  /** Repository of a new session; null for none. */
  repository: RepositoryReference | null;
  /** Registered repository of a new session; absent for none. */
  source?: SourceValues;
  /** Mode and options to give the agent; absent for none. */
  settings?: SettingValues;
  /** Path of the file with the MCP servers of a new session. */
  mcpConfig: string | undefined;
}

/**
 * Parses arguments and environment variables. Pure.
 *
 * @returns null if help was requested
 * @throws UsageError
 */
export function readChatOptions(
  args: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
  isInteractive = false,
): ChatOptions | null {
  const { values } = parseArguments(args, CHAT_OPTIONS);
  if (values.help) return null;
  const chosenBy = sessionOptionOf(values);
  if (chosenBy !== null && [values.agent, values.name, values.repository].some((value) => value !== undefined)) {
    throw new UsageError(`--agent, --name and --repository apply only to new sessions. Omit them with ${chosenBy}.`);
  }
  if (chosenBy !== null && values["mcp-config"] !== undefined) {
    throw new UsageError("--mcp-config applies only to new sessions. Use: diminuendo mcp add");
  }
  const { source, uncommitted } = values;
  // On a terminal, --uncommitted may refer to the current repository.
  checkSource({ ...values, uncommitted: uncommitted && !isInteractive });
  const hasSource = source !== undefined || uncommitted;
  if (chosenBy !== null && hasSource) {
    throw new UsageError(`--source and --uncommitted apply only to new sessions. Omit them with ${chosenBy}.`);
  }
  return {
    ...(hasSource && { source: { source, uncommitted } }),
    ...gatewayOf(values, env),
    sessionId: values.session ?? null,
    ...(values.continue && { continues: true }),
    agentType: values.agent ?? null,
    name: values.name ?? null,
    repository: values.repository === undefined ? null : readRepository(values.repository),
    ...readSettings(values),
    mcpConfig: values["mcp-config"],
  };
}
