import type * as rest from "../../../generated/gateway/operations.ts";
import type { ChangedFile, ChangedFilePage } from "../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { decodeCursor, encodeCursor, paginate } from "../../core/request/paging.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { BoundedMap } from "../../core/util/bounded-map.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { EMPTY_TREE, OBJECT_ID } from "../git/checkpoint.ts";
import type { CheckpointStore } from "../git/checkpoint-store.ts";
import type { Checkpoints } from "../git/checkpoints.ts";
import type { Git } from "../git/git.ts";
import type { SessionCall } from "../session-call.ts";
import type { BaseRemotes } from "./branch-bases.ts";
import type { ChangeTracker } from "./change-tracker.ts";
import type { CheckpointHistory } from "./checkpoint-history.ts";
import { type Diff, type Diffs, noRepository, reportingGitErrors } from "./diffs.ts";
import { diffPaths, pathDiff } from "./file-diff.ts";
import { NO_PERSONAL_FILES, type PersonalFiles } from "./personal-files.ts";
import { commitsBetween, MAX_NAMED_PATHS, resolveRevisions } from "./store-queries.ts";
import { changedFiles, changedPaths, changeTotals, streamPatch } from "./tree-diff.ts";

/** Folders in which hook managers and conventions keep hooks. */
const HOOK_FOLDER = /(^|\/)\.(husky|githooks|git-hooks|git_hooks|hooks|lefthook|lefthook-local|cargo-husky)(\/|$)/i;
/** Files that configure hook managers. */
const HOOK_CONFIG =
  /(^|\/)(\.?(lefthook(-local)?|simple-git-hooks)\.\w+|\.pre-commit-config\.ya?ml|\.overcommit\.yml|\.(husky|lintstaged)rc(\.\w+)?|(husky|lint-staged)\.config\.\w+)$/i;

export interface ChangesOperationsOptions {
  readonly checkpoints: Checkpoints;
  readonly diffs: Diffs;
  readonly history: CheckpointHistory;
  readonly tracker: ChangeTracker;
  readonly remotes: Pick<BaseRemotes, "hooksPath">;
}

/** Scope, checkpoint, tree `from`, commit `since` or nothing, and the number of files on earlier pages. */
type Position = [scope: string, checkpoint: string, from: string, since: string, offset: number];

/** Number of paged diffs whose files are kept, and of their files in total. */
const CACHED_LISTS = 32;
const CACHED_FILES = 200_000;

/** REST operations of `/api/v1/sessions/{sessionId}/changes`. They read only the session's store. */
export class ChangesOperations implements rest.SessionChangesOperations<SessionCall> {
  readonly #options: ChangesOperationsOptions;
  readonly #lists = new BoundedMap<string, ChangedFile[]>(CACHED_LISTS, { maxBytes: CACHED_FILES, bytesOf: ({ length }) => length });

  constructor(options: ChangesOperationsOptions) {
    this.#options = options;
  }

  async list({ scope, turnId, limit, cursor }: rest.SessionChangesListInput, call: SessionCall) {
    if ((scope === "turn") !== (turnId !== undefined)) {
      throw invalidField("/turnId", scope === "turn" ? "is required for the scope turn" : "is only allowed with the scope turn");
    }
    const position = cursor === undefined ? null : decodePosition(cursor, scope);
    const { session, membership } = call;
    const { tenantId } = membership;
    const { tracker, diffs } = this.#options;
    const isCounted = scope === "branch" && position === null;
    const review = async () => {
      const [diff, hooksPath] = await Promise.all([
        position === null ? this.#compare(scope, turnId, call) : this.#resume(position, call),
        this.#options.remotes.hooksPath(tenantId, session.record),
      ]);
      const { store, from, checkpoint, since, unpushed } = diff;
      const { id, tree, head, branch, skipped } = checkpoint;
      const [files, commits, uncommitted, personal] = await Promise.all([
        this.#filesOf(store, from, tree, limit),
        commitsBetween(store.git, since, head),
        changedPaths(store.git, head ?? EMPTY_TREE, tree),
        scope === "turn" ? NO_PERSONAL_FILES : diffs.personalFiles(session, diff),
      ]);
      const totals = changeTotals(files);
      if (isCounted) await tracker.report(tenantId, session, checkpoint, totals);
      const offset = position?.[4] ?? 0;
      const { items, nextCursor } = paginate(files.slice(offset), limit, () =>
        encodeCursor([scope, id, from, since ?? "", offset + limit] satisfies Position),
      );
      const dirty = new Set(scope === "turn" ? [] : uncommitted.map(({ path }) => path));
      const warning = diff.warnings.filter((text) => text !== undefined).join(" ");
      const isWork = ({ path }: { path: string }) => (personal.uncommitted.get(path) ?? "edited") === "edited";
      const body: ChangedFilePage = {
        items: items.map((file) => withFlags(file, dirty, hooksPath, personal)),
        nextCursor,
        from,
        to: tree,
        totals,
        checkpoint: id,
        head,
        hasUncommitted: uncommitted.length > 0,
        commits,
        ...omitUndefined({
          onlyPersonalUncommitted: (uncommitted.length > 0 && !uncommitted.some(isWork)) || undefined,
          committedPersonal: personal.committed.size === 0 ? undefined : [...personal.committed.keys()].slice(0, MAX_NAMED_PATHS),
          unpushed,
          branch: branch ?? undefined,
          skipped: skipped.length === 0 ? undefined : [...skipped],
          warning: warning === "" ? undefined : safeMessage(warning),
        }),
      };
      return { status: 200, body } as const;
    };
    return reportingGitErrors(isCounted ? () => tracker.duringReview(tenantId, session, review) : review);
  }

  async diff(input: rest.SessionChangesDiffInput, call: SessionCall) {
    const paths = diffPaths(input);
    return reportingGitErrors(async () => {
      const { git, from, to } = await this.#range(input, call);
      return { status: 200, body: await pathDiff(git, from, to, paths) } as const;
    });
  }

  async patch(input: rest.SessionChangesPatchInput, call: SessionCall) {
    const { git, from, to } = await reportingGitErrors(() => this.#range(input, call));
    return { status: 200, contentType: "application/octet-stream", body: streamPatch(git, from, to, call.http.closed) } as const;
  }

  #compare(scope: rest.SessionChangesListInput["scope"], turnId: string | undefined, { membership, session }: SessionCall) {
    const { diffs } = this.#options;
    if (turnId !== undefined) return diffs.ofTurn(membership.tenantId, session, turnId);
    if (scope === "uncommitted") return diffs.ofUncommitted(membership.tenantId, session);
    return diffs.ofBranch(membership.tenantId, session, scope === "push" ? scope : "branch");
  }

  /** Returns the diff of an earlier page. */
  async #resume([, id, from, since]: Position, call: SessionCall): Promise<Diff> {
    const store = await this.#storeOf(call);
    const checkpoint = await store.read(id);
    const found = await resolveRevisions(store.git, [`${from}^{tree}`, ...(since === "" ? [] : [`${since}^{commit}`])]);
    if (checkpoint === null || found.includes(null)) throw invalidCursor();
    return { store, from, checkpoint, since: since === "" ? null : since, warnings: [] };
  }

  async #filesOf({ git, path }: CheckpointStore, from: string, to: string, limit: number): Promise<ChangedFile[]> {
    const key = `${from} ${to} ${path}`;
    const files = this.#lists.use(key) ?? (await changedFiles(git, from, to));
    if (files.length > limit) this.#lists.set(key, files);
    return files;
  }

  /** @throws GatewayError NOT_FOUND unless the store has both trees */
  async #range(range: { readonly from: string; readonly to: string }, call: SessionCall): Promise<{ git: Git; from: string; to: string }> {
    const { git } = await this.#storeOf(call);
    const [from, to] = await resolveRevisions(git, [`${range.from}^{tree}`, `${range.to}^{tree}`]);
    if (!from || !to) throw new GatewayError("NOT_FOUND", `The session has no tree ${from ? range.to : range.from}.`);
    return { git, from, to };
  }

  /** Creates no store for a session that has no checkpoint. */
  async #storeOf({ membership, session }: SessionCall): Promise<CheckpointStore> {
    const { checkpoints, history } = this.#options;
    if (session.record.changes === null && (await history.first(session)) === null) throw noRepository();
    return checkpoints.storeOf(membership.tenantId, session.record);
  }
}

function withFlags(file: ChangedFile, uncommitted: ReadonlySet<string>, hooksPath: string | null, personal: PersonalFiles): ChangedFile {
  const paths = file.oldPath === undefined ? [file.path] : [file.path, file.oldPath];
  const [kind] = paths.flatMap((path) => personal.uncommitted.get(path) ?? personal.committed.get(path) ?? []);
  return {
    ...file,
    ...(kind === undefined ? {} : { personal: kind }),
    ...(paths.some((path) => uncommitted.has(path)) ? { uncommitted: true } : {}),
    ...(paths.some((path) => isHook(path, hooksPath)) ? { hook: true } : {}),
  };
}

function decodePosition(cursor: string, scope: string): Position {
  const position = decodeCursor<Position>(cursor, ["string", "string", "string", "string", "number"]);
  const [ofScope, checkpoint, from, since] = position;
  if (ofScope !== scope || ![checkpoint, from, since || from].every((id) => OBJECT_ID.test(id))) throw invalidCursor();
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
function isHook(path: string, hooksPath: string | null): boolean {
  if (HOOK_FOLDER.test(path) || HOOK_CONFIG.test(path)) return true;
  return hooksPath !== null && `${path}/`.toLowerCase().startsWith(`${hooksPath.toLowerCase()}/`);
}
