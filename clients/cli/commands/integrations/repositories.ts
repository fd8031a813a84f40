import { resolve } from "node:path";
import type { NewRepository, Repository, RepositoryPatch, RestClient } from "#sdk";
import { trustStateText } from "../../../shared/repository-trust.ts";
import { autoReviewText } from "../../../shared/review-terms.ts";
import { parseLabels } from "../../../shared/worker-labels.ts";
import { command } from "../../command.ts";
import type { OptionValues } from "../../command-line.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { findRepository } from "../../options/repository-options.ts";
import { listing, type Result } from "../../output.ts";
import { oneLine } from "../../style.ts";

const TEXT_LENGTH = 500;
const KINDS = ["folder", "git", "github", "gitlab", "gitea"] as const;
const SERVICES: Readonly<Record<string, NewRepository["kind"]>> = {
  "github.com": "github",
  "gitlab.com": "gitlab",
  "gitea.com": "gitea",
  "codeberg.org": "gitea",
};
/** The prefix of a URL, or of an address for SSH. */
const REMOTE = /^([a-z][a-z+]+:\/\/|[\w.-]+@[\w.-]+:)/i;

const REPOSITORY = { name: "REPOSITORY" } as const;
const SETTINGS = {
  name: { value: "NAME", about: "display name (default: the last part of the location)" },
  credential: { value: "NAME", about: "credential with a token for the server, or with USER:PASSWORD" },
  setup: { value: "COMMAND", about: "command that runs in each new clone, for example npm ci" },
  copy: { value: "PATTERN", about: "ignored files of a folder that clones get; repeat it for several", multiple: true },
  run: { value: "COMMAND", about: "command that starts the application for a preview, for example npm start" },
  test: { value: "COMMAND", about: "command that runs the tests, for example npm test" },
  "test-path": { value: "PATTERN", about: "test files; repeat it for several (default: common layouts)", multiple: true },
  "test-time-limit": { value: "SECONDS", about: "time after which a test run is stopped (default: 600)" },
  fix: { value: "COMMAND", about: "command that updates lock files and formats code in a landing, for example npm install" },
  "branch-pattern": { value: "PATTERN", about: "names of new sessions' branches, with {user}, {slug} and {id}" },
  "worker-labels": { value: "LABELS", about: "comma-separated labels that a worker of a cluster needs for its sessions" },
  "unneeded-filter": { value: "NAME", about: "filter of git without which files may be committed; repeat it for several", multiple: true },
} as const;
const AUTO_REVIEW = {
  reviewer: { value: "AGENT", about: "agent that reviews all finished work automatically" },
  "review-rounds": {
    value: "COUNT",
    about: "times that reproduced findings go to the author without a person (at first: 0)",
    choices: ["0", "1", "2", "3", "4", "5"],
  },
  "review-max-cost": { value: "CREDITS", about: "cost limit for the reviews and fixes of one piece of work" },
} as const;
const CHANGES = {
  ...SETTINGS,
  ...AUTO_REVIEW,
  location: { value: "LOCATION", about: "new folder or URL, which existing sessions use too" },
  "own-login": { value: "URL", about: "agree that pull requests at this remote of a folder use your login of gh, glab or git" },
  account: { value: "NAME", about: "account of gh for --own-login, in place of the active one" },
} as const;

export const COMMANDS = [
  command({
    name: "repositories list",
    about: "list the repositories of the tenant",
    example: "diminuendo repositories list",
    async run({ rest }) {
      const found = await Array.fromAsync(rest.repositories.list());
      const rowOf = (each: Repository) => [each.id, line(each.name), each.kind, stateText(each), line(each.location)];
      return listing(
        found,
        ["ID", "NAME", "KIND", "STATE", "LOCATION"],
        rowOf,
        "No repositories. Add one with: diminuendo repositories add .",
      );
    },
  }),
  command({
    name: "repositories add",
    about: "register a folder on the gateway's machine, or the URL of a repository",
    example: 'diminuendo repositories add . --setup "npm ci" --copy .env',
    arguments: [{ name: "LOCATION" }],
    options: {
      kind: { value: "KIND", about: "folder, git, github, gitlab or gitea (default: by the location)", choices: KINDS },
      untrusted: { about: "leave out its hooks, MCP servers and similar settings until somebody accepts them" },
      ...SETTINGS,
    },
    async run({ args: [given], options, rest }) {
      const { kind = kindOf(given), name, credential, setup, copy, run, test, fix, untrusted } = options;
      const { "test-path": testPaths, "test-time-limit": limit, "branch-pattern": branchPattern, "worker-labels": labels } = options;
      const creation = rest.repositories.create({
        body: {
          kind,
          location: kind === "folder" ? resolve(given) : given,
          ...(name !== undefined && { name }),
          ...(credential !== undefined && { credential }),
          ...(setup !== undefined && { setupCommand: setup }),
          ...(copy.length > 0 && { copyFiles: copy }),
          ...(run !== undefined && { runCommand: run }),
          ...(test !== undefined && { testCommand: test }),
          ...(fix !== undefined && { fixCommand: fix }),
          ...(testPaths.length > 0 && { testPaths }),
          ...(limit !== undefined && { testTimeLimitMs: timeLimitOf(limit) }),
          ...(branchPattern !== undefined && { branchPattern }),
          ...(labels !== undefined && { workerLabels: parseLabels(labels) }),
          ...(options["unneeded-filter"].length > 0 && { unneededFilters: options["unneeded-filter"] }),
          ...(untrusted && { isTrusted: false }),
        },
      });
      const { body } = await (untrusted ? creation : creation.catch((error: Error) => failWithTrustHint(rest, error)));
      return {
        json: body,
        note: `Registered ${line(body.name)}. See its state with: diminuendo repositories show ${body.id}`,
        text: body.id,
      };
    },
  }),
  command({
    name: "repositories show",
    about: "show a repository, and the state of its mirror",
    example: "diminuendo repositories show website",
    arguments: [REPOSITORY],
    async run({ args: [given], rest }) {
      const repositoryId = await findRepository(rest, given);
      return details((await rest.repositories.read({ repositoryId })).body);
    },
  }),
  command({
    name: "repositories update",
    about: "change a repository",
    details: "An empty value removes a credential, the use of your login, a command, patterns, labels, filters, a limit or the reviewer.",
    example: 'diminuendo repositories update . --setup "npm ci"',
    arguments: [REPOSITORY],
    options: CHANGES,
    async run({
      args: [given],
      options: {
        location,
        "own-login": ownLogin,
        account,
        name,
        credential,
        setup,
        copy,
        run,
        test,
        fix,
        "test-path": testPaths,
        "test-time-limit": limit,
        "branch-pattern": branchPattern,
        "worker-labels": labels,
        "unneeded-filter": filters,
        ...others
      },
      rest,
    }) {
      const repositoryId = await findRepository(rest, given);
      const patterns = copy.filter((pattern) => pattern !== "");
      const body = {
        ...(location !== undefined && { location: location === "" || REMOTE.test(location) ? location : resolve(location) }),
        ...(name !== undefined && { name }),
        ...(credential !== undefined && { credential: credential || null }),
        ...(ownLogin !== undefined && { ownLogin: ownLogin || null }),
        ...(account !== undefined && { ownLoginAccount: account || null }),
        ...(setup !== undefined && { setupCommand: setup || null }),
        ...(copy.length > 0 && { copyFiles: patterns }),
        ...(run !== undefined && { runCommand: run || null }),
        ...(test !== undefined && { testCommand: test || null }),
        ...(fix !== undefined && { fixCommand: fix || null }),
        ...(testPaths.length > 0 && { testPaths: testPaths.filter((pattern) => pattern !== "") }),
        ...(limit !== undefined && { testTimeLimitMs: limit === "" ? null : timeLimitOf(limit) }),
        ...(branchPattern !== undefined && { branchPattern: branchPattern || null }),
        ...(labels !== undefined && { workerLabels: parseLabels(labels) }),
        ...(filters.length > 0 && { unneededFilters: filters.filter((filter) => filter !== "") }),
        ...(await autoReviewPatch(rest, repositoryId, others)),
      };
      if (Object.keys(body).length === 0) throw new UsageError(`Give at least one of --${Object.keys(CHANGES).join(", --")}.`);
      return details((await rest.repositories.update({ repositoryId, body })).body);
    },
  }),
  command({
    name: "repositories branches",
    about: "list the branches of a repository",
    example: "diminuendo repositories branches $ID",
    arguments: [REPOSITORY],
    async run({ args: [given], rest }) {
      const repositoryId = await findRepository(rest, given);
      const found = await Array.fromAsync(rest.repositories.branches({ repositoryId }));
      return listing(found, ["COMMIT", "NAME"], ({ name, commit }) => [commit, line(name)], "The repository has no commits yet.");
    },
  }),
  command({
    name: "repositories remove",
    about: "remove a repository from the gateway; its folder or server stays as it is",
    details: "Its sessions keep their clones, but can no longer fetch, push or deliver.",
    example: "diminuendo repositories remove $ID",
    arguments: [REPOSITORY],
    async run({ args: [given], rest }) {
      const repositoryId = await findRepository(rest, given);
      await rest.repositories.delete({ repositoryId });
      return { json: { id: repositoryId, deleted: true }, note: "Removed the repository." };
    },
  }),
];

/** Throws the error of a registration. If the location is registered without trust, adds the command that gives it. */
async function failWithTrustHint(rest: RestClient, error: Error & { readonly code?: string }): Promise<never> {
  const all = error.code === "CONFLICT" ? await Array.fromAsync(rest.repositories.list()) : [];
  const known = all.find(({ id, isTrusted }) => isTrusted === false && error.message.includes(id));
  throw known === undefined ? error : new CommandError(`${error.message}\nTo trust it, run: diminuendo repositories trust ${known.id}`);
}

/** Returns the change of the automatic reviews. Settings without an option keep their values. @throws UsageError */
async function autoReviewPatch(
  rest: RestClient,
  repositoryId: string,
  options: OptionValues<typeof AUTO_REVIEW>,
): Promise<RepositoryPatch> {
  const { reviewer, "review-rounds": rounds, "review-max-cost": cost } = options;
  if ((reviewer ?? rounds ?? cost) === undefined) return {};
  if (reviewer === "") return { autoReview: null };
  const { autoReview: saved } = (await rest.repositories.read({ repositoryId })).body;
  const agentType = reviewer ?? saved?.agentType;
  if (agentType === undefined) throw new UsageError("The repository has no automatic reviews. Turn them on with --reviewer.");
  const maxCost = cost ?? saved?.maxCost;
  return { autoReview: { agentType, maxRounds: Number(rounds ?? saved?.maxRounds ?? 0), ...(maxCost && { maxCost }) } };
}

function kindOf(location: string): NewRepository["kind"] {
  if (!REMOTE.test(location)) return "folder";
  return (URL.canParse(location) ? SERVICES[new URL(location).hostname] : undefined) ?? "git";
}

/** Returns the value of `--test-time-limit` in milliseconds. @throws UsageError */
function timeLimitOf(seconds: string): number {
  if (!/^[1-9]\d*$/.test(seconds)) throw new UsageError("--test-time-limit must be a whole number of seconds, at least 1.");
  return Number(seconds) * 1000;
}

function stateText({ state, progress }: Repository): string {
  return progress === undefined ? state : `${state} ${progress}%`;
}

function details(repository: Repository): Result {
  const fields = Object.entries({
    ID: repository.id,
    Name: repository.name,
    Kind: repository.kind,
    Location: repository.location,
    State: stateText(repository),
    Problem: repository.message,
    Trust: trustStateText(repository),
    Branch: repository.defaultBranch,
    Uncommitted: repository.uncommittedFiles,
    Credential: repository.credential,
    "Own login": repository.ownLogin,
    Account: repository.ownLoginAccount,
    "Set-up": repository.setupCommand,
    Copies: repository.copyFiles?.join(", "),
    Run: repository.runCommand,
    Tests: repository.testCommand,
    "Test files": repository.testPaths?.join(", "),
    "Time limit": repository.testTimeLimitMs && `${repository.testTimeLimitMs / 1000} s`,
    Fix: repository.fixCommand,
    Reviews: repository.autoReview && autoReviewText(repository.autoReview),
    "New branches": repository.branchPattern,
    "No filter": repository.unneededFilters?.join(", "),
    Workers: repository.workerLabels?.join(", "),
  });
  const lines = fields.flatMap(([label, value]) => (value === undefined ? [] : `${label.padEnd(13)}${line(String(value))}`));
  return { json: repository, text: lines.join("\n") };
}

function line(text: string): string {
  return oneLine(text, TEXT_LENGTH);
}
