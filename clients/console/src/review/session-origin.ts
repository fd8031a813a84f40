import type { Session, SessionSource } from "#sdk";

/** The repository that a session began with: a registered one, or one of the GitHub integration. */
export type SessionOrigin = Pick<SessionSource, "kind" | "name" | "ref" | "state" | "progress" | "message"> & { readonly branch?: string };

/** Returns the repository that a session began with; undefined if it has none. Pure. */
export function originOf({ source, repository }: Pick<Session, "source" | "repository">): SessionOrigin | undefined {
  return source ?? (repository && { ...repository, kind: "github", name: `${repository.owner}/${repository.name}` });
}

/** Returns the number of the pull request that a session began from, if a push can update it. Pure. */
export function updatablePullRequest({ source }: Pick<Session, "source">): number | undefined {
  return source?.remote !== undefined && source.head !== undefined ? source.pullRequest : undefined;
}

/** Returns the abbreviated hash of a commit. Pure. */
export function shortHash(commit: string): string {
  return commit.slice(0, 7);
}

/** Returns the name of a session as the title of a commit or pull request; empty if it is a prompt that was cut. Pure. */
export function suggestedTitle({ name }: Pick<Session, "name">): string {
  return name.endsWith("…") ? "" : name;
}
