import { signal } from "@preact/signals";
import type { Landing, Session } from "#sdk";
import { remembered } from "../gateway/remembered.ts";
import { rest } from "../gateway/rest.ts";
import { type Reloadable, useLoaded } from "../ui/use-loaded.ts";

/** The ended landings whose result the person has dismissed, by ID. */
export const dismissed = remembered("landings", (value): value is true => value === true);

/** The working files whose changes are on the screen, and which an approval therefore covers. */
export const shownFiles = signal<{ readonly tree: string; readonly reload: () => void } | null>(null);

/** The test command of the open session, as its header has loaded it. */
export const testCommand = signal<string | undefined>(undefined);

/** Loads the latest landing of a session while it is wanted, and again when the session changes. */
export function useLanding({ id: sessionId, landing }: Session, isWanted = true): Reloadable<Landing | null> {
  const wanted = isWanted ? landing : undefined;
  return useLoaded(async () => (wanted ? (await rest.landings.read({ sessionId, landingId: wanted.id })).body : null), [wanted]);
}
