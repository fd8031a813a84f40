import type { PullRequestCheck, SessionPullRequest } from "#sdk";
import { changesText } from "./changes.ts";
import { count } from "./en.ts";

const files = (number: number) => count(number, "file", "files");
const commits = (number: number) => count(number, "commit", "commits");
const checks = (number: number) => count(number, "check", "checks");
const sentence = (words: string) => words.replace(/^you /, "You ");

/** Texts of a session's repository: its state, its changes, their way back, and rewinding. */
export const reviewText = {
  ...changesText,
  cancel: "Cancel",
  done: "Done",

  // Session
  cloning: (place: string, percent: number) => `Cloning ${place}: ${percent} %`,
  cloneFailed: (place: string) => `${place} could not be cloned.`,
  nextTurnClones: "The next turn tries again.",
  intoBranch: (base: string) => `into ${base}`,
  inPlace: (folder = "") => `Works directly in ${folder}`,
  inPlaceChanges: "These are the files in your own folder, so your edits are among the changes.",
  setup: "Set-up",
  setupFailed: "The turn started anyway, and the agent received the end of this output.",
  noOutput: "No output.",
  checkpointFailed: (reason: string) => `No checkpoint was stored, so a rewind to here does not restore commits. ${reason}`,
  committed: (name: string) => sentence(`${name} committed`),
  delivered: (name: string, how: "branch" | "merge" | "apply" | "push", branch = "") =>
    sentence(
      {
        branch: `${name} brought the branch ${branch} to the folder`,
        merge: `${name} merged the work into ${branch}`,
        apply: `${name} applied the changes to the folder`,
        push: `${name} pushed ${branch}`,
      }[how],
    ),
  pullRequest: "Pull request",
  pullRequestStates: { open: "Open", draft: "Draft", closed: "Closed", merged: "Merged" },
  pullRequestNews: { open: "was opened", closed: "was closed", merged: "was merged" },
  checksFailed: (number: number) => `${checks(number)} failed`,
  checksPending: (number: number) => `${checks(number)} running`,
  checksPassed: (number: number) => `${checks(number)} passed`,
  checkStates: { pending: "Running", passed: "Passed", failed: "Failed", skipped: "Skipped" },
  askToFix: "Ask the agent to fix it",
  fixPrompt: ({ number }: SessionPullRequest, failed: readonly PullRequestCheck[]) =>
    [
      `These checks of pull request #${number} failed. Find the cause and fix it.`,
      ...failed.map(({ name, url }) => `- ${name}${url === undefined ? "" : `: ${url}`}`),
    ].join("\n"),

  // Changes
  scopeBranch: (base: string | undefined) => (base === undefined ? "All changes" : `All changes against ${base}`),
  scopePush: "All that a push publishes",
  scopeUncommitted: "Uncommitted changes",
  turns: "Turns",
  earlierTurn: "An earlier turn",
  refresh: "Refresh",
  commitCount: commits,
  uncommitted: "uncommitted",
  personal: { included: "your own change", edited: "your own change, edited in the session", settings: "local settings of the agent" },
  committedPersonal: "The agent has committed your own uncommitted files, so a push publishes them:",
  unpushed: (number: number) => `A push also publishes ${commits(number)} of your folder that you have not pushed:`,
  unpushedPaths: "Changed there:",
  showUnpushed: "Show with these changes",
  nothingUncommitted: "Everything is committed.",
  modes: { file: "file", executable: "executable", link: "link", submodule: "submodule" },
  hookWarning: "This file is a git hook or configures hooks. It can run on the machine of whoever checks it out.",
  isBinary: "This file is not text.",
  isTooLarge: "This file is too large to be shown.",
  sameContent: "Its content is unchanged.",
  skipped: "These paths are not part of the changes:",
  skipReasons: { size: "too large", repository: "nested repository", submodule: "uncommitted changes in a submodule" },

  // The way back
  ways: {
    commit: "Commit",
    branch: "Bring branch to my folder",
    merge: "Merge into my folder",
    apply: "Apply to my working files",
    push: "Push",
    pullRequest: "Create pull request",
    patch: "Download patch",
  },
  updatePullRequest: "Update pull request",
  otherWays: "Deliver",
  commitMessage: "Message",
  filesToCommit: (chosen: number, all: number) => `${chosen} of ${files(all)}`,
  commitInPlace: (folder = "", branch = "HEAD") => `This commits to ${branch} in your own folder ${folder}.`,
  personalLeftOut: "Your own files and local settings are left out unless you choose them.",
  editedLeftOut: (number: number) => `This also leaves out the session's edits of ${files(number)} of yours.`,
  chooseFiles: "Choose at least one file.",
  changedSinceReview: "Nothing was committed, because the files have changed since your review. These are the current changes.",
  commitAfterTurn: "You can commit when the turn has ended.",
  hookChangedCommit: "A hook changed the commit",
  hookChangedWhy: "The commit was created, but differs from what you reviewed:",
  effects: {
    branch: (branch: string) =>
      `Your folder will get the branch ${branch}. Your files and the branch that you have checked out stay as they are.`,
    merge: () =>
      "The commits will be merged into the branch that is checked out in your folder. If work there would be lost, nothing changes.",
    apply: () =>
      "Everything that changed since the session began will be written to the files in your folder, without a commit. If work there would be lost, nothing changes.",
    push: (branch: string) => `The commits will be pushed to the branch ${branch}.`,
  },
  leftOut: "Uncommitted changes are left out.",
  commitFirst: "Commit them first",
  replaceWarning: "The branch has commits that this session does not contain. Replacing it removes them from the branch.",
  replace: "Replace the branch",
  askToMerge: "Ask the agent to merge",
  mergePrompt: (base: string) => `Fetch origin, merge origin/${base} into this branch, resolve the conflicts, and commit the result.`,
  alreadyDelivered: "Nothing has changed, because your folder already has this work.",
  stashFirst: "The session began with your uncommitted files. If git refuses to overwrite them, set them aside first: git stash -u",
  outcomes: {
    branch: (branch = "") => `Your folder has the branch ${branch}. To work on it there:`,
    merge: (branch = "") => `The commits were merged into ${branch} in your folder.`,
    apply: () => "The changes were applied to the files in your folder.",
    push: (branch = "") => `The commits were pushed to ${branch}.`,
  },
  title: "Title",
  description: "Description",
  newDescription: "New description (optional)",
  pullRequestBody: (link: string) => `Made in the session ${link}`,
  into: "Into the branch",
  asDraft: "Draft, not ready for review",
  pullRequestCreated: "The pull request is created",
  pullRequestUpdated: "The pull request is updated",

  // Rewind
  rewindTitle: (later: number) => `Rewind this turn${later === 0 ? "" : ` and ${count(later, "later one", "later ones")}`}?`,
  rewindEffect: "The conversation and the files return to the time before it. The prompt returns to the text field.",
  rewindEndsProcesses: "Terminals close, and the commands in them end.",
  rewindInPlace: (folder = "") => `This changes the files in your own folder ${folder}, including your edits since then.`,
  willDelete: (number: number) => `${files(number)} will be deleted`,
  willRestore: (number: number) => `${files(number)} will be restored`,
  willLeave: (number: number) => `${files(number)} cannot be restored`,
  willDrop: (number: number) => `${commits(number)} will be dropped`,
  willSwitch: (branch: string) => `The branch ${branch} will be checked out.`,
  wasDelivered: "delivered",
  deliveredStay: "Commits that were pushed or brought to your folder stay there.",
  andMore: (number: number) => `and ${number} more`,
} as const;
