import { parseQuery } from "../text/query.ts";
import { changeExpression } from "./document.ts";
import type { Matcher } from "./engine.ts";

/** Line and column after a path, as in stack traces, messages of compilers and links. */
const PATH_POSITION = /(?:(?::\d+){1,2}:?|\(\d+,\d+\):?|#L\d+(?:-L?\d+)?)$/;
const ABSOLUTE_PATH = /^(?:~|[a-z]:|file:)?\//i;
/** Maximum number of names in a relative path that is tried. */
const MAX_PATH_DEPTH = 12;
/** Number of documents whose paths are compared with each relative path. */
const MAX_COMPARED_PATHS = 100;

/**
 * Returns the changes of a file, if the query is its absolute path or has a position in it. Changes have neither, so they lack some of the
 * query's words. The folder of the project is unknown: the longest end of the path that was changed counts as the relative path.
 */
export async function changesOfPastedPath(matcher: Matcher, query: string): Promise<number[]> {
  const pasted = query.trim().replaceAll("\\", "/");
  if (/\s/.test(pasted)) return [];
  const path = pasted.replace(PATH_POSITION, "");
  if (!ABSOLUTE_PATH.test(path)) return path === pasted ? [] : changesOfPath(matcher, path);
  const names = path.split("/").slice(-MAX_PATH_DEPTH);
  for (const end of names.map((_, at) => names.slice(at).join("/"))) {
    const ids = await changesOfPath(matcher, `./${end}`);
    const documents = ids.length === 0 ? [] : await matcher.read(ids, ["id", "text"]);
    const changes = documents.filter(({ text }) => text.split("\n").includes(end));
    if (changes.length > 0) return changes.map(({ id }) => id);
  }
  return [];
}

async function changesOfPath(matcher: Matcher, path: string): Promise<number[]> {
  const { paths } = parseQuery(path);
  return paths.length === 0 ? [] : matcher.newest("words", paths.flatMap(changeExpression), MAX_COMPARED_PATHS);
}
