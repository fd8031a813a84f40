import type { RestClient } from "#sdk";
import { CommandError } from "../errors.ts";

/** Returns the agent of new sessions: that of their project, if it has one, else the one that the gateway proposes. @throws CommandError */
export async function defaultAgent(rest: RestClient, projectId?: string): Promise<string> {
  if (projectId !== undefined) {
    const { body: project } = await rest.projects.read({ projectId });
    if (project.agentType !== undefined) return project.agentType;
  }
  for await (const { agentType, isDefault } of rest.agents.list({ limit: 100 })) if (isDefault) return agentType;
  throw new CommandError("The gateway has no default agent. Name one with --agent.");
}
