import { count, text } from "./en.ts";

const KINDS: Readonly<Record<string, string>> = {
  folder: "Folder on the gateway's machine",
  github: "GitHub",
  gitlab: "GitLab",
  gitea: "Gitea or Forgejo",
  git: "Another git server",
};

/** General texts, and those of registered repositories. */
export const repositoriesText = {
  ...text,
  cancel: "Cancel",
  save: "Save",

  // Settings
  repositories: "Repositories",
  repositoriesWhy: "Each session gets its own clone and branch. Nothing that an agent does changes your folder.",
  noRepositories: "No repositories yet.",
  findRepository: "Find a repository",
  workplace: (isSandboxed: boolean, isFolder: boolean) =>
    isSandboxed
      ? `The agent works in a sandbox, on its own copy and branch.${isFolder ? " Your folder stays as it is." : ""}`
      : "The agent works on its own copy and branch.",
  addRepository: "Add a repository",
  newTaskIn: (name: string) => `New task in ${name}`,
  editRepository: (name: string) => `Edit ${name}`,
  removeRepository: (name: string) => `Remove ${name}`,
  removeTitle: (name: string) => `Remove ${name}?`,
  removeEffects: "Its folder or server is not changed. Its sessions keep their files, but can no longer fetch, push or deliver.",
  mirroring: (percent: number) => `Reading its history: ${percent} %`,
  mirrorFailed: "The repository cannot be read.",
  mirrorRetry: "A new task tries again.",
  setup: "Set-up",

  // Dialog
  kind: "Location",
  moveHint: "Change it if the repository has moved. Existing sessions use the new location too.",
  fields: {
    folder: "The folder",
    url: "The URL",
    name: "The name",
    setupCommand: "The set-up command",
    testCommand: "The test command",
    testPaths: "The list of test files",
    testTimeLimitMs: "The time limit in milliseconds",
    copyFiles: "The list of ignored files",
  },
  kinds: KINDS,
  folder: "Folder",
  folderHint: "The absolute path of a git repository.",
  folders: "Folders",
  parentFolder: "Parent folder",
  isRepository: "git repository",
  noFolders: "It has no folders.",
  noRoots: "The operator permits no folders. REPOSITORY_ROOTS lists those that can be added.",
  url: "URL",
  urlHint: "The HTTPS address for cloning, without a user name and password.",
  credential: "Credential",
  noCredential: "None",
  credentialHint: "A private repository needs a credential with a token, or with USER:PASSWORD.",
  manageCredentials: "Manage credentials",
  moreOptions: "More options",
  optionalName: "Name (optional)",
  setupCommand: "Set-up command (optional)",
  setupHint: "Runs in each new clone before its first turn, for example npm ci.",
  tests: "Tests",
  testCommand: "Test command (optional)",
  testHint: "Tests the attempts of a comparison against each other, for example npm test.",
  testPaths: "Test files (optional)",
  testPathsHint: "One pattern per line, as in .gitignore. Without any, common layouts are recognized.",
  testTimeLimit: "Time limit of a test run in seconds (optional)",
  copyFiles: "Ignored files to copy (optional)",
  copyFilesHint: "One pattern per line, as in .gitignore, for example .env. Agents can read these files.",

  // New task
  repository: "Repository",
  noRepository: "No repository",
  fromGithub: "Browse GitHub",
  branch: "Branch",
  defaultBranch: "Default branch",
  includeUncommitted: (files: number) => `Include my ${count(files, "uncommitted file", "uncommitted files")}`,
  someFiles: (paths: readonly string[], all: number) =>
    `The agent gets ${paths.join(", ")}${all > paths.length ? ` and ${all - paths.length} more` : ""}. You choose later whether to commit them.`,
  startingTask: "Starting the task…",
  notRegistered: "This repository is not registered. Choose another one.",
} as const;
