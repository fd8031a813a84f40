import { computed, signal } from "@preact/signals";
import type { NewSession, Repository } from "#sdk";
import { branchHintOf } from "../../../shared/session-names.ts";
import { connected } from "../gateway/reconnection.ts";
import { chosenRepository } from "../gateway/repositories.ts";
import { rest } from "../gateway/rest.ts";
import { SIGN_IN } from "../page/root.ts";
import { PAGE } from "../ui/use-lists.ts";

const KEY = "console.source";
/** Parameter of the start page that names a repository. The command `diminuendo` opens such an address. */
const PARAMETER = "repository";

interface Choice {
  /** Null for a task without a registered repository. */
  readonly repositoryId: string | null;
  /** Absent for the default branch. */
  readonly ref?: string | undefined;
  /** Number or URL of the pull request to begin from. */
  readonly pullRequest?: number | string | undefined;
  readonly includeUncommitted: boolean;
  /** Whether the person has declined to start from the upstream of the folder. */
  readonly keepsFolder?: boolean;
  /** Whether the person has ever made a choice in this browser. */
  readonly isChosen?: boolean;
}

/** The choice for the next new task. This browser remembers the repository and the branch. */
export const choice = signal<Choice>(remembered());
/** The registered repositories; null until they are loaded. The chosen one has `uncommittedFiles`. */
export const offered = signal<readonly Repository[] | null>(null);
/** Reason why the repositories are unknown, or why the one in the address is not chosen. */
export const sourceProblem = signal<string | null>(null);
export const isLoadingSources = computed(() => offered.value === null && sourceProblem.value === null);

/** The chosen repository. One of the GitHub integration takes precedence. */
export const chosen = computed(() =>
  chosenRepository.value === null ? offered.value?.find(({ id }) => id === choice.value.repositoryId) : undefined,
);

/** Number of uncommitted files that the task can include. They belong to the branch that is checked out. */
export const uncommittedFiles = computed(() =>
  (choice.value.ref ?? choice.value.pullRequest) === undefined ? (chosen.value?.uncommittedFiles ?? 0) : 0,
);

/** Whether the task can start from the upstream of a folder that is merely behind it. A branch that the person names is taken as it is. */
export const offersUpstream = computed(() => {
  const { ref, pullRequest, includeUncommitted } = choice.value;
  return chosen.value?.kind === "folder" && (ref ?? pullRequest) === undefined && !(includeUncommitted && uncommittedFiles.value > 0);
});

let loading: Promise<void> | null = null;
/** ID of the repository that the address has named, until the person makes a choice. */
let named: string | null = null;

/** Changes the choice for the next new task. */
export function choose(changes: Partial<Choice>): void {
  choice.value = { ...choice.value, ...changes, isChosen: true };
  try {
    localStorage.setItem(KEY, JSON.stringify(choice.value, ["repositoryId", "ref"]));
  } catch {
    // Without storage the choice lasts until the page is closed.
  }
}

/** Chooses a registered repository, or none, in place of one of the GitHub integration. */
export function chooseRepository(repositoryId: string | null, ref?: string): void {
  named = null;
  chosenRepository.value = null;
  choose({ repositoryId, ref, pullRequest: undefined, includeUncommitted: false, keepsFolder: false });
  void reloadOffered();
}

/** Loads the repositories again, after the requests that are under way. Never rejects. */
export function reloadOffered(): Promise<void> {
  takeFromAddress();
  loading = (loading ?? Promise.resolve()).then(load).catch((error: Error) => {
    sourceProblem.value = error.message;
  });
  return loading;
}

/**
 * Returns the repository of a new task, and the words for its branch; undefined if it has none.
 *
 * @throws Error rather than start without the chosen repository
 */
export async function sourceOfTask(prompt: string): Promise<Pick<NewSession, "repository" | "source" | "branchHint"> | undefined> {
  takeFromAddress();
  const hint = branchHintOf(prompt);
  if (chosenRepository.value !== null) return { repository: chosenRepository.value, ...hint };
  if (choice.value.repositoryId === null) return undefined;
  await (offered.value === null ? reloadOffered() : loading);
  if (chosen.value === undefined) {
    if (sourceProblem.value === null) return undefined;
    throw new Error(sourceProblem.value);
  }
  const { ref, pullRequest, includeUncommitted } = choice.value;
  const start = {
    ...(ref !== undefined && { ref }),
    ...(pullRequest !== undefined && { pullRequest }),
    ...(offersUpstream.value && !choice.value.keepsFolder && { preferUpstream: true }),
  };
  const source = { repositoryId: chosen.value.id, ...start, includeUncommitted: includeUncommitted && uncommittedFiles.value > 0 };
  return { source, ...hint };
}

async function load(): Promise<void> {
  await connected();
  const listed = await Array.fromAsync(rest.repositories.list({ limit: PAGE }));
  proposeFolder(listed);
  const folder = listed.find(({ id, kind }) => id === choice.value.repositoryId && kind === "folder");
  const counted = folder && (await rest.repositories.read({ repositoryId: folder.id })).body;
  offered.value = listed.map((repository) => (repository.id === counted?.id ? counted : repository));
  sourceProblem.value =
    named !== null && !listed.some(({ id }) => id === named) ? "This repository is not registered. Choose another one." : null;
}

/** On one's own machine, chooses the newest folder, unless the person has chosen a registered repository or none. */
function proposeFolder(listed: readonly Repository[]): void {
  const { repositoryId, isChosen } = choice.value;
  const isKept = named !== null || (repositoryId === null ? isChosen : listed.some(({ id }) => id === repositoryId));
  const newest = listed.find(({ kind }) => kind === "folder");
  if (SIGN_IN === null && !isKept && newest !== undefined) choice.value = { repositoryId: newest.id, includeUncommitted: false };
}

/** Chooses the repository that the address names, and removes it there, so that a reload keeps a later choice. */
function takeFromAddress(): void {
  const address = new URL(location.href);
  const repositoryId = address.searchParams.get(PARAMETER);
  if (repositoryId === null) return;
  named = repositoryId;
  choose({ repositoryId, ref: undefined, pullRequest: undefined, includeUncommitted: false });
  address.searchParams.delete(PARAMETER);
  history.replaceState(null, "", address);
}

function remembered(): Choice {
  try {
    const { repositoryId, ref } = Object(JSON.parse(localStorage.getItem(KEY) ?? "{}")) as Partial<Choice>;
    return {
      repositoryId: typeof repositoryId === "string" ? repositoryId : null,
      ref: typeof ref === "string" ? ref : undefined,
      includeUncommitted: false,
      isChosen: repositoryId !== undefined,
    };
  } catch {
    return { repositoryId: null, includeUncommitted: false };
  }
}
