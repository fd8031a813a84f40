import type { Session } from "#sdk";
import { lazy } from "../ui/lazy.tsx";

/* Parts of a session's page that are loaded only for sessions that have a repository. */

const load = () => import("../review/session-parts.ts");

export const DeliveryButton = lazy(async () => (await import("../review/delivery/delivery-button.tsx")).DeliveryButton, true);
export const RepositoryLine = lazy(async () => (await load()).RepositoryLine, true);
export const RepositoryNotes = lazy(async () => (await load()).RepositoryNotes, true);
export const WorkspaceLines = lazy(async () => (await load()).WorkspaceLines, true);

/** Whether a session began with a repository, or works in the project of an editor. */
export function hasRepository({ source, repository, inPlace }: Session): boolean {
  return Boolean(source ?? repository ?? inPlace);
}
