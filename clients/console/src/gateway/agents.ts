import { signal } from "@preact/signals";
import type { Agent } from "#sdk";

/** The agents that sessions can be created with. Null until they are known. */
export const agents = signal<readonly Agent[] | null>(null);

export async function loadAgents(): Promise<void> {
  const { rest } = await import("./rest.ts");
  agents.value = await Array.fromAsync(rest.agents.list({ limit: 100 }));
}

/** Returns the display name of an agent type. */
export function agentTitle(agentType: string): string {
  return agents.value?.find((agent) => agent.agentType === agentType)?.title ?? agentType;
}
