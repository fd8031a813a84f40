import type { GithubPostKind, GithubResults } from "#sdk";

/** Results at GitHub, as the editor shows them. Texts are empty where it has nothing. */
export interface GithubDraft {
  readonly post: GithubPostKind | "";
  /** Separated by commas. */
  readonly labels: string;
  readonly repository: string;
  readonly number: string;
}

/** Pure. */
export function githubDraft({ post, labels = [], repository = "", number }: GithubResults = {}): GithubDraft {
  return { post: post ?? "", labels: labels.join(", "), repository, number: String(number ?? "") };
}

/** Returns the field of a request; none if nothing is posted. Leaves out what the editor hides. Pure. */
export function enteredGithubField({ post, repository, number, ...draft }: GithubDraft): { github?: GithubResults } {
  if (post === "pullRequest") return { github: { post } };
  const labels = draft.labels.split(",").flatMap((label) => label.trim() || []);
  if (post === "" && labels.length === 0) return {};
  return {
    github: {
      ...(post !== "" && { post }),
      ...(labels.length > 0 && { labels }),
      ...(repository.trim() !== "" && { repository: repository.trim() }),
      ...(number !== "" && { number: Number(number) }),
    },
  };
}
