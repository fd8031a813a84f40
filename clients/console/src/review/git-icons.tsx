import GitBranch from "lucide/dist/esm/icons/git-branch.mjs";
import GitCommit from "lucide/dist/esm/icons/git-commit-horizontal.mjs";
import GitPullRequest from "lucide/dist/esm/icons/git-pull-request.mjs";
import type { JSX } from "preact";
import { Drawing } from "../ui/icon.tsx";

const ICONS = { branch: GitBranch, commit: GitCommit, pullRequest: GitPullRequest };

/** Like `Icon`, for icons that the first page does not load. */
export function GitIcon({ name, size = 16 }: { name: keyof typeof ICONS; size?: number }): JSX.Element {
  return <Drawing node={ICONS[name]} size={size} />;
}
