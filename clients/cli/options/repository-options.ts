import { spawnSync } from "node:child_process";
import { realpath } from "node:fs/promises";
import type { Repository, RepositoryReference, RestClient, SourceReference } from "#sdk";
import { upstreamText } from "../../shared/upstream-text.ts";
import { isInteractive } from "../confirmation.ts";
import { CommandError, UsageError } from "../errors.ts";
import { workingTreeOf } from "../gateway/local-gateway.ts";
import { printMessage } from "../output.ts";
import { harmless } from "../style.ts";

/** A registered repository. `worktreeBranch` is set if it was found by another of its worktrees, and is empty for a detached HEAD. */
type FoundRepository = Repository & { readonly worktreeBranch?: string };

const REGISTER = "Register this folder with: diminuendo repositories add .";

/** Values of `SOURCE_OPTIONS`. */
export interface SourceValues {
  readonly source?: string | undefined;
  readonly uncommitted?: boolean | undefined;
  readonly repository?: string | undefined;
}

/** @throws UsageError if the options contradict each other */
export function checkSource({ source, uncommitted, repository }: SourceValues): void {
  if (source === undefined && uncommitted) throw new UsageError("--uncommitted requires --source.");
  if (source !== undefined && repository !== undefined) throw new UsageError("Give either --source or --repository, not both.");
}

/** Returns the field `source` of a request. Finds the repository by its ID, name or location. @throws UsageError */
export async function readSource(rest: RestClient, values: SourceValues): Promise<{ source?: SourceReference }> {
  checkSource(values);
  const { source: given, uncommitted } = values;
  if (given === undefined) return {};
  const all = await Array.fromAsync(rest.repositories.list());
  const isName = all.some(({ name, location }) => [name, location].includes(given));
  const [, text = given, number, url] = isName ? [] : (/^(.+?)#(?:(\d+)|(https?:\/\/\S+))$/.exec(given) ?? []);
  const pullRequest = number === undefined ? url : Number(number);
  // Names and branches can both contain an @.
  for (const at of [text.length, ...[...text.matchAll(/@(?=.)/g)].map(({ index }) => index)]) {
    const [found, other] = await matchingRepositories(all, text.slice(0, at));
    if (found === undefined) continue;
    if (other !== undefined) throw new UsageError(`--source: several repositories are named ${text.slice(0, at)}. Give the ID.`);
    const ref = text.slice(at + 1) || (pullRequest === undefined && found.worktreeBranch) || "";
    if (found.worktreeBranch !== undefined && (uncommitted || (ref === "" && pullRequest === undefined))) {
      throw new UsageError(`A worktree that is not registered provides only the commits of a branch.\n${REGISTER}`);
    }
    const start = { ...(ref !== "" && { ref }), ...(pullRequest !== undefined && { pullRequest }) };
    return { source: { repositoryId: found.id, ...start, ...(uncommitted && { includeUncommitted: true }) } };
  }
  throw new UsageError(`--source: ${text} is not a registered repository. List them with: diminuendo repositories list`);
}

/** Like `readSource`, for a task that starts now. In a terminal, it prefers the upstream of a folder, and prints what follows from that. */
export async function readTaskSource(rest: RestClient, values: SourceValues): Promise<{ source?: SourceReference }> {
  const { source } = await readSource(rest, values);
  if (source === undefined) return {};
  const { repositoryId, ref, pullRequest, includeUncommitted } = source;
  const isTerminal = process.stdin.isTTY && process.stdout.isTTY;
  if (!isTerminal || includeUncommitted || (ref ?? pullRequest) !== undefined) return { source };
  // After a failure, the clone reports that the folder is behind.
  const upstream = (await rest.repositories.upstream({ repositoryId }).catch(() => null))?.body.upstream;
  if (upstream === undefined) return { source };
  const text = upstreamText(upstream);
  if (text !== "") printMessage(harmless(text));
  return { source: { ...source, preferUpstream: true } };
}

/** Returns the ID of the repository that an argument names by its ID, name or location. @throws UsageError */
export async function findRepository(rest: RestClient, text: string): Promise<string> {
  const [found, other] = await matchingRepositories(await Array.fromAsync(rest.repositories.list()), text);
  if (other !== undefined) throw new UsageError(`Several repositories are named ${text}. Give the ID.`);
  // Removing a worktree by its path must not remove the repository.
  if (found === undefined || found.worktreeBranch !== undefined)
    throw new CommandError(`${text} is not a registered repository. List them with: diminuendo repositories list`);
  return found.id;
}

/** Returns the registered repository that contains the current folder; null if there is none, or the caller cannot list them. */
export async function currentRepository(rest: RestClient): Promise<FoundRepository | null> {
  const all = await Array.fromAsync(rest.repositories.list()).catch((error) =>
    [403, 404].includes(error.status) ? [] : Promise.reject(error),
  );
  return (await matchingRepositories(all, "."))[0] ?? null;
}

/** Adds the current repository to options that name none, and reports it. A script only gets the advice to name it. */
export async function withCurrentSource<Values extends SourceValues & { readonly project?: string | undefined }>(
  rest: RestClient,
  values: Values,
): Promise<Values> {
  if ((values.source ?? values.repository ?? values.project) !== undefined) return values;
  const current = await currentRepository(rest).catch((error) => (isInteractive() ? Promise.reject(error) : null));
  if (current === null && isInteractive() && workingTreeOf(process.cwd()) !== null) {
    printMessage(`The agent starts in an empty folder, without this git repository.\n${REGISTER}`);
  }
  if (current === null) return values;
  const name = harmless(current.name);
  if (!isInteractive()) {
    printMessage(`The agent starts in an empty folder. To give it the repository ${name}, add: --source .`);
    return values;
  }
  if (current.worktreeBranch) printMessage(`Working on a copy of ${name}, at the last commit of ${harmless(current.worktreeBranch)}.`);
  if (current.worktreeBranch !== undefined) return { ...values, source: "." };
  const omits = !values.uncommitted && (await rest.repositories.read({ repositoryId: current.id })).body.uncommittedFiles;
  printMessage(`Working on a copy of ${name}.${omits ? " --uncommitted would add your uncommitted files." : ""}`);
  return { ...values, source: current.id };
}

async function matchingRepositories(all: readonly Repository[], text: string): Promise<FoundRepository[]> {
  const found = all.filter(({ id, name, location }) => [name, location].includes(text) || id === text.toLowerCase());
  if (found.length > 0) return found;
  const folder = await realpath(text).catch(() => null);
  if (folder === null) return [];
  // A mistyped name must not select the repository around it only because a subfolder has that name.
  const top = /^\.\.?$|[/\\]/.test(text) ? workingTreeOf(folder) : null;
  const exact = all.filter(({ location }) => location === folder);
  const around = exact.length > 0 ? exact : all.filter(({ location }) => location === top);
  return around.length > 0 || top === null ? around : repositoryOfWorktree(all, top);
}

/** Finds the first registered one among the worktrees of a folder's repository; none if git fails. */
function repositoryOfWorktree(all: readonly Repository[], cwd: string): FoundRepository[] {
  const git = (...args: string[]) => spawnSync("git", args, { cwd, encoding: "utf8" }).stdout ?? "";
  const records = git("worktree", "list", "--porcelain", "-z").split("\0");
  const [found] = records.flatMap((record) => all.filter(({ location }) => record === `worktree ${location}`));
  return found === undefined ? [] : [{ ...found, worktreeBranch: git("branch", "--show-current").trim() }];
}

/** Reads the value of `--repository`. @throws UsageError */
export function readRepository(text: string): RepositoryReference {
  const [, owner = "", name = "", ref] = /^([^/@]+)\/([^/@]+)(?:@(.+))?$/.exec(text) ?? [];
  if (owner === "") throw new UsageError(`--repository: ${text} is not a repository. Write it like acme/website or acme/website@main.`);
  return { owner, name, ...(ref === undefined ? {} : { ref }) };
}
