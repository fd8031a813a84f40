import type { Session, SessionSource } from "#sdk";

/** The repository that a session began with: a registered one, or one of the GitHub integration. */
export type SessionOrigin = Pick<SessionSource, "kind" | "name" | "ref" | "state" | "progress" | "message"> & { readonly branch?: string };

/** Returns the repository that a session began with; undefined if it has none. Pure. */
export function originOf({ source, repository }: Pick<Session, "source" | "repository">): SessionOrigin | undefined {
  return source ?? (repository && { ...repository, kind: "github", name: `${repository.owner}/${repository.name}` });
}

/** Describes a clone that is not ready. One without progress may still wait for a worker. Pure. */
export function cloningText({ name, progress = 0 }: SessionOrigin): string {
  return progress === 0 ? `${name} is not cloned yet` : `Cloning ${name}: ${progress} %`;
}

/** Returns the abbreviated hash of a commit. Pure. */
export function shortHash(commit: string): string {
  return commit.slice(0, 7);
}
