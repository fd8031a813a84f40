import type { SessionRepository, SessionSource } from "../../generated/gateway/types.ts";

/** A repository of the tenant's GitHub integration that is not registered. It has no settings, and gives the session no branch. */
export type UnregisteredSource = SessionRepository & { [Field in Exclude<keyof SessionSource, keyof SessionRepository>]?: never };

/** The repository that a session began with, and the state of its clone. */
export type CloneSource = SessionSource | UnregisteredSource;

export function isRegistered(source: CloneSource | null): source is SessionSource {
  return source?.repositoryId !== undefined;
}

/** Returns `owner/name` in lower case, which identifies the repository in place of an ID. */
export function unregisteredKey({ owner, name }: UnregisteredSource): string {
  return `${owner}/${name}`.toLowerCase();
}

/** Returns the two fields that responses, rows and archives have for a source. At most one of them is set. */
export function toSourceFields(source: CloneSource | null): { repository: SessionRepository | null; source: SessionSource | null } {
  return isRegistered(source) ? { repository: null, source } : { repository: source, source: null };
}
