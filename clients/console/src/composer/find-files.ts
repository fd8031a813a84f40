import type { PathMatches } from "#sdk";

/** Searches the files that a message can mention. Returns null if there are none to search. */
export type FindFiles = (query: string, signal: AbortSignal) => Promise<PathMatches | null>;

/** Returns the search in the workspace of a session. */
export function findInWorkspace(sessionId: string): FindFiles {
  return async (query, signal) => {
    const { rest } = await import("../gateway/rest.ts");
    return (await rest.sessionFiles.find({ sessionId, query }, { signal })).body;
  };
}

/** Searches the repository and the branch that are chosen for a new task. */
export const findInChosenRepository: FindFiles = async (query, signal) => {
  const [{ rest }, { sourceOfTask }] = await Promise.all([import("../gateway/rest.ts"), import("../repositories/source-choice.ts")]);
  const source = (await sourceOfTask(""))?.source;
  return source === undefined ? null : (await rest.repositories.findFiles({ ...source, query }, { signal })).body;
};
