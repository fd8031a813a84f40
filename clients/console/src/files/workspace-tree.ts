import { computed, signal } from "@preact/signals";
import { type FileEntry, GatewayError } from "#sdk";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { rest } from "../gateway/rest.ts";
import { foldersOf, sorted, treeRows } from "../page/tree-rows.ts";

const PAGE_SIZE = 200;

/** The folders of a workspace, each loaded when it is opened. */
export class WorkspaceTree {
  readonly #sessionId: string;
  readonly #listings = signal<ReadonlyMap<string, readonly FileEntry[]>>(new Map());
  readonly #open = signal<ReadonlySet<string>>(new Set());
  /** The latest request for each folder. Responses to earlier ones are dropped. */
  readonly #requests = new Map<string, object>();
  readonly rows = computed(() => treeRows(this.#listings.value, this.#open.value));
  readonly isLoaded = computed(() => this.#listings.value.has(""));
  /** Folders with more entries than the gateway lists. */
  readonly cut = signal<ReadonlySet<string>>(new Set());
  /** Reason why the last listing has failed; null if it has not. */
  readonly problem = signal<string | null>(null);

  constructor(sessionId: string) {
    this.#sessionId = sessionId;
  }

  toggle(folder: string): void {
    const isOpen = this.#open.value.has(folder);
    this.#open.value = withMember(this.#open.value, folder, !isOpen);
    if (!isOpen) void this.#load(folder);
  }

  /** Opens the folders that lead to a path. With a slash at its end, that includes the folder itself. */
  reveal(path: string): void {
    for (const folder of foldersOf(path)) if (!this.#open.value.has(folder)) this.toggle(folder);
  }

  /** Loads the visible folders again. Returns the number of requests. */
  async refresh(): Promise<number> {
    let requests = await this.#load("");
    for (const { path, isOpen } of this.rows.value) if (isOpen) requests += await this.#load(path);
    return requests;
  }

  async #load(path: string): Promise<number> {
    const request = {};
    this.#requests.set(path, request);
    const entries: FileEntry[] = [];
    try {
      for await (const entry of rest.sessionFiles.list({ sessionId: this.#sessionId, path, limit: PAGE_SIZE })) entries.push(entry);
      if (this.#requests.get(path) === request) this.#show(path, entries);
      this.problem.value = null;
    } catch (error) {
      // The listing of its parent shows that a folder no longer exists.
      const isGone = path !== "" && error instanceof GatewayError && ["FILE_NOT_FOUND", "PATH_OUTSIDE_WORKSPACE"].includes(error.code);
      if (isGone) this.#open.value = withMember(this.#open.value, path, false);
      else this.problem.value = (error as Error).message;
    }
    return 1 + Math.floor(entries.length / PAGE_SIZE);
  }

  #show(path: string, entries: readonly FileEntry[]): void {
    const [shown, known] = [sorted(entries), this.#listings.value.get(path)];
    const isSame = (entry: FileEntry, index: number) => entry.path === known?.[index]?.path && entry.type === known[index].type;
    if (known?.length === shown.length && shown.every(isSame)) return;
    this.#listings.value = new Map(this.#listings.value).set(path, shown);
    this.cut.value = withMember(this.cut.value, path, entries.length >= LIMITS.listedFiles);
  }
}

function withMember(set: ReadonlySet<string>, member: string, isMember: boolean): ReadonlySet<string> {
  return new Set(isMember ? [...set, member] : [...set].filter((other) => other !== member));
}
