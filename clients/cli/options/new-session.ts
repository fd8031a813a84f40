import type { NewSession, RestClient } from "#sdk";
import type { Options } from "../arguments.ts";
import type { OptionValues } from "../command-line.ts";
import { readSettings, SETTING_OPTIONS } from "./agent-settings.ts";
import { defaultAgent } from "./default-agent.ts";
import { readMcpConfig } from "./mcp-config.ts";
import { readRepository, readTaskSource } from "./repository-options.ts";
import { AGENT_AND_NAME_OPTIONS, MCP_CONFIG_OPTION, REPOSITORY_OPTION, SOURCE_OPTIONS } from "./shared-options.ts";

/** Audience of a session. */
export const VISIBILITY_OPTION = { value: "WHO", choices: ["tenant", "private"] } as const;

/** Options that describe a new session. */
export const NEW_SESSION_OPTIONS = {
  ...AGENT_AND_NAME_OPTIONS,
  project: { value: "ID", about: "project of the new session, whose agent, settings and repository are the defaults" },
  visibility: { ...VISIBILITY_OPTION, about: "who can see the new session (default: the setting of the tenant)" },
  ...SOURCE_OPTIONS,
  repository: REPOSITORY_OPTION,
  ...SETTING_OPTIONS,
  ...MCP_CONFIG_OPTION,
} as const satisfies Options;

/** Returns the request for the session that the options describe. @throws UsageError */
export async function newSession(rest: RestClient, options: OptionValues<typeof NEW_SESSION_OPTIONS>): Promise<NewSession> {
  const { name, project: projectId, repository, visibility } = options;
  return {
    ...readSettings(options),
    ...readMcpConfig(options["mcp-config"]),
    ...(name === undefined ? {} : { name }),
    ...(visibility === undefined ? {} : { visibility }),
    ...(projectId === undefined ? {} : { projectId }),
    ...(repository === undefined ? {} : { repository: readRepository(repository) }),
    ...(await readTaskSource(rest, options)),
    agentType: options.agent ?? (await defaultAgent(rest, projectId)),
  };
}
