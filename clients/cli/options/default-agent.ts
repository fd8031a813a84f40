import type { RestClient } from "#sdk";

/** Agent of new sessions at earlier gateways, which do not name a default. */
const EARLIER_DEFAULT = "coding-agent";

/** Returns the agent of new sessions: that of their project, if it has one, else the one that the gateway proposes. */
export async function defaultAgent(rest: RestClient, projectId?: string): Promise<string> {
  if (projectId !== undefined) {
    const { body: project } = await rest.projects.read({ projectId });
    if (project.agentType !== undefined) return project.agentType;
  }
  for await (const { agentType, isDefault } of rest.agents.list({ limit: 100 })) if (isDefault) return agentType;
  return EARLIER_DEFAULT;
}
