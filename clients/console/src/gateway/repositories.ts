import { signal } from "@preact/signals";
import type { Project, RepositoryReference } from "#sdk";
import { may } from "./client.ts";

/** Whether the tenant is connected to GitHub. */
export const hasGithub = signal(false);
/** The repository that the next new task begins with; null for none. */
export const chosenRepository = signal<RepositoryReference | null>(null);

/** The project that the next new task belongs to; null for none. */
export const chosenProject = signal<Pick<Project, "id" | "name" | "agentType" | "settings"> | null>(null);

/** The last reading of a session's branch. `Session.changes` stays as it was when only the base moves, as after a landing. */
export const branchReading = signal<{ sessionId: string; checkpoint: string | null; files: number } | null>(null);

/** Does nothing for people who may not know of connections. */
export async function loadGithub(): Promise<void> {
  if (!may("config:read")) return;
  const { rest } = await import("./rest.ts");
  const { body } = await rest.integrations.read({ integration: "github" });
  hasGithub.value = body.connected;
}

/** Returns a repository as people write it, for example `acme/website@main`. */
export function repositoryName({ owner, name, ref }: RepositoryReference): string {
  return `${owner}/${name}${ref === undefined ? "" : `@${ref}`}`;
}
