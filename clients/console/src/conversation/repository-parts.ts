import type { Session } from "#sdk";
import { lazy } from "../ui/lazy.tsx";

/* Parts of a session's page that are loaded only for sessions that have a repository. */

const load = () => import("../review/session-parts.ts");

export const DeliveryButton = lazy(async () => (await import("../review/delivery/delivery-button.tsx")).DeliveryButton, true);
export const LandingBar = lazy(async () => (await load()).LandingBar, true);
export const TaskNote = lazy(async () => (await load()).TaskNote, true);
export const RepositoryLine = lazy(async () => (await load()).RepositoryLine, true);
export const StartNote = lazy(async () => (await load()).StartNote, true);
export const RepositoryNotes = lazy(async () => (await load()).RepositoryNotes, true);
export const WorkspaceLines = lazy(async () => (await load()).WorkspaceLines, true);

/** Begins to load the changes of a session and the code that shows them, so that neither waits for the conversation. */
export function preloadReview(sessionId: string): void {
  const changes = import("../review/use-changes.ts").then(({ recentBranch }) => recentBranch(sessionId));
  // The review reports a failure itself.
  Promise.all([changes, import("../files/changes.tsx")]).catch(() => undefined);
}

/** Whether a session began with a repository, or works in the project of an editor. */
export function hasRepository({ source, inPlace }: Session): boolean {
  return Boolean(source ?? inPlace);
}
