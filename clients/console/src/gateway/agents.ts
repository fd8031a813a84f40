import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { Agent } from "#sdk";

/** The agents that sessions can be created with. Null until they are known. */
export const agents = signal<readonly Agent[] | null>(null);

export async function loadAgents(): Promise<void> {
  const { rest } = await import("./rest.ts");
  agents.value = await Array.fromAsync(rest.agents.list({ limit: 100 }));
}

/**
 * Loads the agents again when a component that shows the use of their limits appears.
 *
 * @param occasion each change of it loads them, too; false while the component hides them
 */
export function useCurrentLimits(occasion?: number | boolean): void {
  useEffect(() => {
    // The first load follows the connection.
    if (occasion !== false && agents.peek() !== null) loadAgents().catch(() => undefined);
  }, [occasion]);
}

/** Returns the display name of an agent type. */
export function agentTitle(agentType: string): string {
  return agents.value?.find((agent) => agent.agentType === agentType)?.title ?? agentType;
}

/** Whether any agent has a price. Otherwise a limit in credits has no effect. */
export function hasPrices(): boolean {
  return agents.value?.some(({ pricing }) => pricing !== undefined) ?? false;
}
