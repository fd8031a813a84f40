import { computed, signal } from "@preact/signals";
import type { Agent, Member, RestClient } from "#sdk";
import { agents } from "../gateway/agents.ts";
import { identity, may } from "../gateway/client.ts";
import { preferences } from "../page/preferences.ts";

/* Parts of the console that appear when they are of use, or with the preference `everything`. */

/** Whether the responses that decide on the layout have arrived. Lists wait for it, so that they do not move. */
export const hasLoaded = signal(false);

const hasOthers = signal(false);
const hasRooms = signal(false);

/** Whether controls for privacy and sharing are shown. */
export const showsSharing = computed(() => hasOthers.value || preferences.value.everything);

/** Whether the sidebar links to rooms. */
export const showsRooms = computed(() => hasLoaded.value && (hasRooms.value || showsSharing.value));

/** Returns the agents to choose from: demonstrations only if there is no other agent. @param kept type of one that is listed in any case */
export function offeredAgents(kept: string): readonly Agent[] {
  const all = agents.value ?? [];
  if (preferences.value.everything || all.every(({ kind }) => kind === "demo")) return all;
  return all.filter(({ kind, agentType }) => kind !== "demo" || agentType === kept);
}

/** Finds out whether the tenant has other members. Assumes so if the person may not list them. Never rejects. */
export async function loadOthers(): Promise<void> {
  const isOther = ({ userId }: Member) => userId !== identity.value?.userId;
  hasOthers.value = !may("member:read") || (await check(async (rest) => (await rest.members.list({ limit: 2 })).body.items.some(isOther)));
}

/** Finds out whether the person can see a room. Never rejects. */
export async function loadRooms(): Promise<void> {
  hasRooms.value = may("room:read") && (await check(async (rest) => (await rest.rooms.list({ limit: 1 })).body.items.length > 0));
}

/** A request that fails hides nothing. */
function check(isInUse: (rest: RestClient) => Promise<boolean>): Promise<boolean> {
  return import("../gateway/rest.ts").then(({ rest }) => isInUse(rest)).catch(() => true);
}

/** Returns `offeredAgents` as the choices of a field, each with the use of its limits. */
export function agentChoices(kept: string): [agentType: string, title: string][] {
  return offeredAgents(kept).map(({ agentType, title, limits = [] }) => {
    const used = limits.flatMap(({ name, usedPercent }) => (usedPercent === undefined ? [] : [`${usedPercent} % of ${name}`]));
    return [agentType, used.length === 0 ? title : `${title} (${used.join(", ")})`];
  });
}
