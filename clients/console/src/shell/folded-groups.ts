import { computed } from "@preact/signals";
import type { SessionActivity } from "#sdk";
import { remembered } from "../gateway/remembered.ts";
import type { RepositoryGroup } from "../gateway/session-groups.ts";
import { route } from "../page/router.ts";

/** The groups of the list that the person has folded, by `foldKeyOf`. */
export const folded = remembered("folded", (value) => value === true);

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
  return isFolded(group) ? group.entries.filter(({ session }) => session.id === currentSessionId.value) : group.entries;
}
