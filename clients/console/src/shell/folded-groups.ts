import { computed, signal } from "@preact/signals";
import type { SessionActivity } from "#sdk";
import { remembered } from "../gateway/remembered.ts";
import type { RepositoryGroup } from "../gateway/session-groups.ts";
import { groups } from "../gateway/sessions.ts";
import { route } from "../page/router.ts";

/** The groups of the list that the person has folded, by `foldKeyOf`. */
export const folded = remembered("folded", (value) => value === true);

/** Whether the list has all runs of each automation. */
export const showsEarlierRuns = signal(false);

/** ID of the session whose page is open; null on other pages. */
export const currentSessionId = computed(() => ("sessionId" in route.value ? route.value.sessionId : null));

export function foldKeyOf({ place }: RepositoryGroup): string {
  return place?.key ?? "";
}

export function isFolded(group: RepositoryGroup): boolean {
  return folded.all.value.has(foldKeyOf(group));
}

/** Returns the sessions that a group shows. A folded one shows only the open session. */
export function shownEntries(group: RepositoryGroup): readonly SessionActivity[] {
  const isHidden = (id: string) => isFolded(group) || (!showsEarlierRuns.value && groups.value.earlierRuns.has(id));
  return group.entries.filter(({ session: { id } }) => id === currentSessionId.value || !isHidden(id));
}
