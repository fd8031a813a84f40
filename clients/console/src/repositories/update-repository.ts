import type { Repository, RepositoryPatch } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { ifUnchanged } from "../gateway/unchanged.ts";

/** Saves the change of an editor, and returns the repository. @param shown see `ifUnchanged` */
export async function updateRepository(shown: Repository, body: RepositoryPatch): Promise<Repository> {
  const { id: repositoryId } = shown;
  const condition = await ifUnchanged(shown, rest.repositories.read({ repositoryId }), body);
  return (await rest.repositories.update({ repositoryId, body, ...condition })).body;
}
