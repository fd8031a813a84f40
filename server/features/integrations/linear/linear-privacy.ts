import type { LinearApi } from "./linear-api.ts";

/** See `Channel.isPublic`. A team inside a private one is not private itself, but has the visibility `restricted`. */
export async function isPublicIssue(api: LinearApi, id: string): Promise<boolean> {
  const { issue } = await api.ask("query ($id: String!) { issue(id: $id) { team { private visibility } } }", { id });
  return issue.team.private === false && (issue.team.visibility ?? "public") === "public";
}
