import { LRUCache } from "lru-cache";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { ChangedFile, ChangedFilePage, FileDiff } from "../../../generated/gateway/types.ts";
import { type GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { decodeCursor, encodeCursor, paginate } from "../../core/request/paging.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { cached } from "../../core/util/cached.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { OBJECT_ID } from "../git/checkpoint.ts";
import type { CheckpointStore } from "../git/checkpoint-store.ts";
import type { Checkpoints } from "../git/checkpoints.ts";
import type { Git } from "../git/git.ts";
import { commitsBetween, MAX_NAMED_PATHS, resolveRevisions, treeOf, treesOf } from "../git/store-queries.ts";
import type { SessionCall } from "../session-call.ts";
import type { SessionRecord } from "../session-record.ts";
import type { BaseRemotes } from "./branch-bases.ts";
import type { ChangeTracker } from "./change-tracker.ts";
import type { CheckpointHistory } from "./checkpoint-history.ts";
import { type Diff, type Diffs, noRepository, reportingGitErrors } from "./diffs.ts";
import { diffPaths, pathDiff } from "./file-diff.ts";
import { markGenerated } from "./generated-files.ts";
import { NO_PERSONAL_FILES, type PersonalFiles } from "./personal-files.ts";
import {
  changedPaths,
  changeTotals,
  fingerprintedFiles,
  recountWithoutWhitespace,
  streamPatch,
  type TreeChange,
  type TreeFile,
} from "./tree-diff.ts";

/** Folders in which hook managers and conventions keep hooks. */
const HOOK_FOLDER = /(^|\/)\.(husky|githooks|git-hooks|git_hooks|hooks|lefthook|lefthook-local|cargo-husky)(\/|$)/i;
/** Files that configure hook managers. */
const HOOK_CONFIG =
  /(^|\/)(\.?(lefthook(-local)?|simple-git-hooks)\.\w+|\.pre-commit-config\.ya?ml|\.overcommit\.yml|\.(husky|lintstaged)rc(\.\w+)?|(husky|lint-staged)\.config\.\w+)$/i;

/** Compares the two sides of a change after their filter has written them. Returns null if the session runs none for them. */
export type FilteredDiff = (
  tenantId: string,
  record: SessionRecord,
  store: Git,
  sides: readonly (Pick<TreeChange, "path" | "bytes"> & { readonly revision: string; readonly file: TreeFile | null })[],
  ignoreWhitespace: boolean | undefined,
) => Promise<FileDiff | null>;

export interface ChangesOperationsOptions {
  readonly filteredDiff: FilteredDiff;
  readonly checkpoints: Checkpoints;
  readonly diffs: Diffs;
  readonly history: CheckpointHistory;
  readonly tracker: ChangeTracker;
  readonly remotes: Pick<BaseRemotes, "hooksPath">;
}

/** Scope, checkpoint, tree `from`, commit `since` or nothing, the number of files on earlier pages, and tree `base`. */
type Position = [scope: string, checkpoint: string, from: string, since: string, offset: number, base: string];

type AllChanges = Omit<ChangedFilePage, "nextCursor">;

/** Number of diffs whose files are kept, and the limit on their files in total. */
const CACHED_LISTS = { max: 32, maxSize: 100_000, sizeCalculation: ({ length }: readonly unknown[]) => length + 1 };

/** REST operations of `/api/v1/sessions/{sessionId}/changes`. They read only the session's store, and no working file. */
export class ChangesOperations implements rest.SessionChangesOperations<SessionCall> {
  readonly #options: ChangesOperationsOptions;
  readonly #lists = new LRUCache<string, ChangedFile[]>(CACHED_LISTS);
  /** Lists with further pages, which then need no git. */
  readonly #paged = new LRUCache<string, AllChanges>({ ...CACHED_LISTS, sizeCalculation: ({ items }) => items.length + 1 });
  /** A review asks for many files of the same two trees. */
  readonly #paths = new LRUCache<string, TreeChange[]>(CACHED_LISTS);

  constructor(options: ChangesOperationsOptions) {
    this.#options = options;
  }

  async list(input: rest.SessionChangesListInput, call: SessionCall) {
    const { scope, limit, cursor, ignoreWhitespace, fetch } = input;
    expectOnlyWith("turn", "turnId", input);
    expectOnlyWith("since", "checkpoint", input);
    const position = cursor === undefined ? null : decodePosition(cursor, scope);
    const { session, membership } = call;
    const { tenantId } = membership;
    const { tracker, diffs } = this.#options;
    const isCounted = scope === "branch" && position === null && fetch;
    const keyOf = (listed: Position) => [...listed.with(4, 0), ignoreWhitespace, session.record.id].join();
    const known = position === null ? undefined : this.#paged.get(keyOf(position));
    if (position !== null && known !== undefined) return { status: 200, body: pageOf(known, position, limit) } as const;
    const review = async () => {
      const [diff, hooksPath] = await Promise.all([
        position === null ? this.#compare(input, call) : this.#resume(position, call),
        this.#options.remotes.hooksPath(tenantId, session.record),
      ]);
      const { store, from, base, checkpoint, since, unpushed } = diff;
      const { id, tree, head, branch, skipped } = checkpoint;
      const [files, commits, uncommitted, personal] = await Promise.all([
        scope === "since" ? this.#filesSince(diff, ignoreWhitespace) : this.#filesOf(diff, ignoreWhitespace),
        commitsBetween(store.git, since, head),
        treeOf(store.git, head).then((committed) => this.#pathsOf(store, committed, tree)),
        scope === "turn" ? NO_PERSONAL_FILES : diffs.personalFiles(session, diff),
      ]);
      if (isCounted) await tracker.report(tenantId, session, checkpoint, changeTotals(await this.#filesOf(diff, false)));
      const dirty = new Set(scope === "turn" ? [] : uncommitted.map(({ path }) => path));
      const warning = diff.warnings.filter((text) => text !== undefined).join(" ");
      const isWork = ({ path }: { path: string }) => (personal.uncommitted.get(path) ?? "edited") === "edited";
      const all: AllChanges = {
        items: files.map((file) => withFlags(file, dirty, hooksPath, personal)),
        from,
        to: tree,
        totals: changeTotals(files),
        checkpoint: id,
        head,
        hasUncommitted: uncommitted.length > 0,
        commits,
        ...omitUndefined({
          onlyPersonalUncommitted: (uncommitted.length > 0 && !uncommitted.some(isWork)) || undefined,
          committedPersonal: personal.committed.size === 0 ? undefined : [...personal.committed.keys()].slice(0, MAX_NAMED_PATHS),
          branch: branch ?? undefined,
          skipped: skipped.length === 0 ? undefined : [...skipped],
        }),
      };
      const start: Position = position ?? [scope, id, from, since ?? "", 0, base];
      if (files.length > limit) this.#paged.set(keyOf(start), all);
      const ofFirstPage = omitUndefined({ unpushed, warning: warning === "" ? undefined : safeMessage(warning) });
      return { status: 200, body: { ...pageOf(all, start, limit), ...ofFirstPage } } as const;
    };
    return reportingGitErrors(isCounted ? () => tracker.duringReview(tenantId, session, review) : review);
  }

  async diff(input: rest.SessionChangesDiffInput, call: SessionCall) {
    const paths = diffPaths(input);
    return reportingGitErrors(async () => {
      const store = await this.#storeOf(call);
      const changes = await this.#pathsOf(store, input.from, input.to, () => treesOf(store.git, input));
      const stored = await pathDiff(store.git, changes, paths, input.ignoreWhitespace);
      if (!stored.binary || stored.tooLarge) return { status: 200, body: stored } as const;
      // A filter such as git-crypt stores text as binary data.
      const side = (wanted: string | undefined, revision: string, key: "before" | "after") =>
        changes.flatMap(({ path, bytes, [key]: file }) => (path === wanted ? [{ path, bytes, revision, file }] : []));
      const sides = [...side(paths.oldPath, input.from, "before"), ...side(paths.path, input.to, "after")];
      const filtered = await this.#options.filteredDiff(
        call.membership.tenantId,
        call.session.record,
        store.git,
        sides,
        input.ignoreWhitespace,
      );
      return { status: 200, body: filtered ?? stored } as const;
    });
  }

  async patch(input: rest.SessionChangesPatchInput, call: SessionCall) {
    return reportingGitErrors(async () => {
      const { git } = await this.#storeOf(call);
      const body = streamPatch(git, ...(await treesOf(git, input)), call.http.closed, input.ignoreWhitespace);
      return { status: 200, contentType: "application/octet-stream", body } as const;
    });
  }

  #compare({ scope, turnId, checkpoint, fetch, takeCheckpoint }: rest.SessionChangesListInput, { membership, session }: SessionCall) {
    const { diffs } = this.#options;
    if (turnId !== undefined) return diffs.ofTurn(membership.tenantId, session, turnId, takeCheckpoint);
    if (checkpoint !== undefined) return diffs.since(membership.tenantId, session, checkpoint, fetch, takeCheckpoint);
    if (scope === "uncommitted") return diffs.ofUncommitted(membership.tenantId, session, takeCheckpoint);
    return diffs.ofBranch(membership.tenantId, session, scope === "push" ? scope : "branch", fetch, takeCheckpoint);
  }

  /** Returns the diff of an earlier page. */
  async #resume([, id, from, since, , base]: Position, call: SessionCall): Promise<Diff> {
    const store = await this.#storeOf(call);
    const checkpoint = await store.read(id);
    const found = await resolveRevisions(store.git, [`${from}^{tree}`, `${base}^{tree}`, ...(since === "" ? [] : [`${since}^{commit}`])]);
    if (checkpoint === null || found.includes(null)) throw invalidCursor();
    return { store, from, base, checkpoint, since: since === "" ? null : since, warnings: [] };
  }

  /** @param check runs before trees are compared for the first time */
  #pathsOf({ git, path }: CheckpointStore, from: string, to: string, check?: () => Promise<unknown>): Promise<TreeChange[]> {
    return cached(this.#paths, `${from} ${to} ${path}`, async () => {
      await check?.();
      return changedPaths(git, from, to);
    });
  }

  #filesOf(diff: Diff, ignoreWhitespace: boolean): Promise<ChangedFile[]> {
    const { store, from, base, checkpoint } = diff;
    const { git, path } = store;
    return cached(this.#lists, [from, checkpoint.tree, base, ignoreWhitespace, path].join(), async () =>
      ignoreWhitespace
        ? recountWithoutWhitespace(git, from, checkpoint.tree, await this.#filesOf(diff, false))
        : markGenerated(git, base, await fingerprintedFiles(git, from, checkpoint.tree)),
    );
  }

  /** Like `#filesOf`, with the fingerprints of the branch: whoever has viewed the latest changes of a file has viewed all of them. */
  async #filesSince(diff: Diff, ignoreWhitespace: boolean): Promise<ChangedFile[]> {
    const [files, all] = await Promise.all([this.#filesOf(diff, ignoreWhitespace), this.#filesOf({ ...diff, from: diff.base }, false)]);
    const fingerprints = new Map(all.map(({ path, fingerprint }) => [path, fingerprint]));
    return files.map((file) => ({ ...file, ...omitUndefined({ fingerprint: fingerprints.get(file.path) }) }));
  }

  /** Creates no store for a session that has no checkpoint. */
  async #storeOf({ membership, session }: SessionCall): Promise<CheckpointStore> {
    const { checkpoints, history } = this.#options;
    if (session.record.changes === null && (await history.first(session)) === null) throw noRepository();
    return checkpoints.storeOf(membership.tenantId, session.record);
  }
}

function pageOf(all: AllChanges, position: Position, limit: number): ChangedFilePage {
  const offset = position[4];
  return { ...all, ...paginate(all.items.slice(offset), limit, () => encodeCursor(position.with(4, offset + limit))) };
}

/** @throws GatewayError INVALID_MESSAGE unless a request has a parameter exactly if it has the scope */
function expectOnlyWith(scope: string, name: "turnId" | "checkpoint", input: rest.SessionChangesListInput): void {
  if ((input.scope === scope) === (input[name] !== undefined)) return;
  throw invalidField(`/${name}`, `${input.scope === scope ? "is required for" : "is only allowed with"} the scope ${scope}`);
}

function withFlags(file: ChangedFile, uncommitted: ReadonlySet<string>, hooksPath: string | null, personal: PersonalFiles): ChangedFile {
  const paths = file.oldPath === undefined ? [file.path] : [file.path, file.oldPath];
  const [kind] = paths.flatMap((path) => personal.uncommitted.get(path) ?? personal.committed.get(path) ?? []);
  const { generated, ...facts } = file;
  return {
    ...facts,
    ...(kind === undefined ? {} : { personal: kind }),
    ...(paths.some((path) => uncommitted.has(path)) ? { uncommitted: true } : {}),
    ...(paths.some((path) => isHook(path, hooksPath)) ? { hook: true } : omitUndefined({ generated })),
  };
}

function decodePosition(cursor: string, scope: string): Position {
  const position = decodeCursor<Position>(cursor, ["string", "string", "string", "string", "number", "string"]);
  const [ofScope, checkpoint, from, since, , base] = position;
  if (ofScope !== scope || ![checkpoint, from, since || from, base].every((id) => OBJECT_ID.test(id))) throw invalidCursor();
  return position;
}

function invalidCursor(): GatewayError {
  const summary = "The cursor is invalid for this list. Use nextCursor of the previous page.";
  return invalidField("/cursor", "must be a cursor returned by this list", summary);
}

/**
 * Whether a file is a git hook or configures hooks. Ignores case, as some file systems do. Pure.
 *
 * @param hooksPath `core.hooksPath` of the repository's folder, relative to it; null if there is none
 */
export function isHook(path: string, hooksPath: string | null): boolean {
  if (HOOK_FOLDER.test(path) || HOOK_CONFIG.test(path)) return true;
  return hooksPath !== null && `${path}/`.toLowerCase().startsWith(`${hooksPath.toLowerCase()}/`);
}
