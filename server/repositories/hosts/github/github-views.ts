import type { GithubBranch, GithubComment, GithubIssue, GithubPullRequest, GithubRepository } from "../../../../generated/gateway/types.ts";

/* Conversion of GitHub's responses. The parameters name the fields that are used. */

/** Name that GitHub shows for accounts that no longer exist. */
const GONE = "ghost";

interface Thread {
  readonly number: number;
  readonly title: string;
  readonly body?: string | null;
  readonly user: { readonly login: string } | null;
  readonly created_at: string;
  readonly html_url: string;
}

/** A repository as GitHub describes it. */
export interface FoundRepository {
  readonly owner: { readonly login: string };
  readonly name: string;
  readonly description: string | null;
  readonly private: boolean;
  readonly default_branch: string;
  readonly html_url: string;
}

export function toRepository({ owner, name, description, default_branch, html_url, ...found }: FoundRepository): GithubRepository {
  return {
    owner: owner.login,
    name,
    description: description ?? "",
    private: found.private,
    defaultBranch: default_branch,
    url: html_url,
  };
}

export function toBranch({ name, commit }: { readonly name: string; readonly commit: { readonly sha: string } }): GithubBranch {
  return { name, commit: commit.sha };
}

export function toIssue(
  found: Thread & { readonly state: string; readonly comments: number; readonly labels: readonly (string | { readonly name?: string })[] },
): GithubIssue {
  const labels = found.labels.map((label) => (typeof label === "string" ? label : (label.name ?? "")));
  return { ...threadFields(found), state: found.state === "open" ? "open" : "closed", labels, comments: found.comments };
}

export function toPullRequest(
  found: Thread & {
    readonly state: string;
    readonly merged_at: string | null;
    readonly draft?: boolean;
    readonly head: { readonly ref: string };
    readonly base: { readonly ref: string };
  },
): GithubPullRequest {
  const ended = found.merged_at === null ? "closed" : "merged";
  const state = found.state === "open" ? "open" : ended;
  return { ...threadFields(found), state, draft: found.draft ?? false, head: found.head.ref, base: found.base.ref };
}

export function toComment({
  user,
  body,
  created_at,
  html_url,
}: Omit<Thread, "number" | "title" | "user"> & { readonly user: Thread["user"] }): GithubComment {
  return { author: user?.login ?? GONE, body: body ?? "", createdAt: created_at, url: html_url };
}

function threadFields({ number, title, body, user, created_at, html_url }: Thread) {
  return { number, title, body: body ?? "", author: user?.login ?? GONE, createdAt: created_at, url: html_url };
}
