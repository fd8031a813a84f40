import { mkdir } from "node:fs/promises";
import { join, relative } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { entriesBelow } from "../../core/util/files.ts";
import {
  copyToWorkspace,
  moveToWorkspace,
  removeTreeInside,
  statWorkspaceEntry,
  writeWorkspaceFile,
} from "../../files/workspace/workspace.ts";
import { nullIfMissing, readInside } from "../../files/workspace/workspace-path.ts";
import { SUBMODULE, type TreeChange } from "../../sessions/changes/tree-diff.ts";
import { EMPTY_TREE } from "../../sessions/git/checkpoint.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import type { GitPlace } from "../../sessions/git/git-sandboxes.ts";
import { contentPath, pointersById } from "../../sessions/git/lfs-content.ts";
import { resolvePaths } from "../../sessions/git/store-queries.ts";
import { MAX_SUBMODULE_DEPTH, openCheckout, spareCheckout, submoduleCommits } from "../../sessions/git/submodule-checkouts.ts";
import { LARGE_FILES_MARK } from "../../sessions/git/work-tree.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { nullIfUnusable } from "../failures.ts";
import { copyAs, overlay, textOrNull } from "../git-commands.ts";
import { limitedDownload } from "../remotes/download.ts";
import type { RemoteAccess } from "../remotes/remote.ts";
import { type CloneTarget, gitIn } from "./clone.ts";
import { type CloneSettings, writeConfig } from "./clone-config.ts";
import { addLargeFiles } from "./large-files.ts";
import { addSubmodules } from "./submodules.ts";
import { authorOf, type WorkspaceFillerOptions } from "./workspace-filler.ts";

type Options = Pick<WorkspaceFillerOptions, "storage" | "devMode" | "remotes" | "gitAccess" | "sandboxes">;

/** The files that an update is about to write. */
export interface IncomingFiles {
  readonly store: CheckpointStore;
  /** The working files afterwards. */
  readonly tree: string;
  readonly changes: readonly TreeChange[];
  /** Remote of the folder that the commits come from. */
  readonly remote: string | undefined;
}

/** The changes of an update whose content is not in the repository. */
interface Wanted {
  readonly submodules: readonly TreeChange[];
  readonly pointers: readonly TreeChange[];
  /** Hashes of the content of the pointers. */
  readonly hashes: readonly string[];
}

const SUBMODULE_COMMAND = "git submodule update --init --recursive";
const LFS_COMMAND = "git lfs pull";

/**
 * Gives the workspace of an update the commits of submodules and the content of Git LFS, from the same sources as a new clone. They are
 * fetched into a new repository, because the agent has written the configuration of the workspace.
 */
export class UpdateDownloads {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  /**
   * Downloads what some files need, and calls the function that writes them. A failed download does not prevent that.
   *
   * @returns the commands that download the rest
   */
  async around(tenantId: string, session: SessionRecord, incoming: IncomingFiles, write: () => Promise<void>): Promise<string[]> {
    const { remotes, gitAccess, sandboxes, devMode } = this.#options;
    const wanted = await wantedBy(incoming);
    const isNeeded = wanted.submodules.length + wanted.pointers.length > 0;
    const remote = isNeeded ? await remotes.ofSession(tenantId, session).catch(nullIfUnusable) : null;
    if (remote === null) {
      await write();
      return commandsFor(wanted.submodules.length > 0, wanted.pointers.length > 0);
    }
    const folder = remote.kind === "folder" ? remote.location : null;
    const author = await authorOf(this.#options, tenantId, session.createdBy, remote);
    const downloadWith = ({ url = remote.location, environment = {}, gitProxy, servers }: Partial<RemoteAccess>) =>
      sandboxes.use(tenantId, session, { gitProxy }, async (place) => {
        const { sandbox, workspace, scratch, drivers } = place;
        // The git of the agent has to know the filter too.
        const hasLfs = (devMode && drivers?.hasLfs) || (await statWorkspaceEntry(workspace, LARGE_FILES_MARK)) !== null;
        const root = join(scratch, "clone");
        const limits = { maxBytes: LIMITS.cloneBytes, timeoutMs: LIMITS.cloneTimeout, signal: AbortSignal.timeout(LIMITS.cloneTimeout) };
        const isComplete = await limitedDownload(limits, root, async (signal) => {
          const source = {
            folder,
            url: folder === null ? url : null,
            remote: incoming.remote,
            ownFolder: remote.isOwn ? remote : undefined,
          };
          const clone: CloneTarget = { ...source, sandbox, root, environment, proxyPort: gitProxy?.port, signal };
          await createClone(clone, incoming, [...wanted.submodules, ...(hasLfs ? wanted.pointers : [])], {
            author,
            url,
            ref: "main",
            servers,
          });
          if (hasLfs && wanted.pointers.length > 0) await addLargeFiles(clone);
          const notes = await addSubmodules(clone, author);
          await copyLargeFiles(root, workspace, ".git");
          await copyCommits(clone, place);
          return notes.length === 0;
        }).catch(nullIfUnusable);
        await write();
        const hasSubmodules = isComplete === true && (await areCheckedOut(place, wanted.submodules));
        const contents = await Promise.all(wanted.hashes.map((hash) => statWorkspaceEntry(workspace, contentPath(hash))));
        return commandsFor(
          wanted.submodules.length > 0 && !hasSubmodules,
          wanted.pointers.length > 0 && (!hasLfs || contents.includes(null)),
        );
      });
    if (folder === null) return gitAccess.forGateway(remote, downloadWith);
    // Only files of Git LFS from a remote of the folder need the proxy.
    return downloadWith(incoming.remote === undefined ? {} : await gitAccess.forSession(remote, session));
  }
}

function commandsFor(lacksSubmodules: boolean, lacksContent: boolean): string[] {
  return [...(lacksSubmodules ? [SUBMODULE_COMMAND] : []), ...(lacksContent ? [LFS_COMMAND] : [])];
}

async function wantedBy({ store, changes }: IncomingFiles): Promise<Wanted> {
  const files = changes.flatMap(({ after }) => (after === null || after.mode === SUBMODULE ? [] : after.id));
  const hashes = files.length === 0 ? new Map<string, string>() : await pointersById(store.git, files);
  return {
    submodules: changes.filter(({ after }) => after?.mode === SUBMODULE),
    pointers: changes.filter(({ after }) => after !== null && hashes.has(after.id)),
    hashes: [...hashes.values()],
  };
}

/** Creates a repository whose only commit has some changed paths, and the `.gitmodules` of the update. */
async function createClone(clone: CloneTarget, { store, tree }: IncomingFiles, changes: readonly TreeChange[], settings: CloneSettings) {
  const [git, { root, signal }] = [gitIn(clone), clone];
  const [id] = await resolvePaths(store.git, tree, [".gitmodules"]);
  const modules = id ? [{ bytes: Buffer.from(".gitmodules"), after: { mode: "100644", id } }] : [];
  const files = await overlay(store, EMPTY_TREE, [...modules, ...changes]);
  await mkdir(root);
  await git.bytes(["init", "--quiet", "--template=", `--initial-branch=${settings.ref}`], { signal });
  await writeConfig(root, settings);
  await writeWorkspaceFile(root, ".git/info/attributes", "* filter=lfs\n/.gitmodules !filter\n");
  await copyAs("pack", { from: store.git, to: git, revisions: [files], signal });
  await git.bytes(["update-ref", "HEAD", await git.text(["commit-tree", "-m", "Update", files], { signal })], { signal });
  await git.bytes(["read-tree", "--reset", "-u", files], { signal });
}

/** Copies the commits of the submodules of a clone to their checkouts in the workspace. One that has none gets a spare checkout. */
async function copyCommits(clone: CloneTarget, place: GitPlace, prefix = "", depth = 1): Promise<void> {
  const [{ signal }, { workspace }] = [clone, place];
  for (const [name, commit] of depth > MAX_SUBMODULE_DEPTH ? [] : await submoduleCommits(gitIn(clone), "HEAD", signal)) {
    if ((await statWorkspaceEntry(clone.root, `${name}/.git`)) === null) continue;
    const [inner, path] = [{ ...clone, root: join(clone.root, name) }, prefix + name];
    const checkout = await openCheckout(place, path);
    if (checkout === null) {
      await removeTreeInside(workspace, spareCheckout(path));
      await moveToWorkspace(workspace, spareCheckout(path), inner.root);
      continue;
    }
    const { files, gitFolder } = checkout;
    if ((await textOrNull(files, ["cat-file", "-e", commit], signal)) === null) {
      // The commit comes without its history.
      const shallow = await readInside(workspace, `${gitFolder}/shallow`, LIMITS.fileBytes);
      await writeWorkspaceFile(workspace, `${gitFolder}/shallow`, `${shallow ?? ""}${commit}\n`);
      await copyAs("pack", { from: gitIn(inner), to: files, revisions: [commit], signal });
    }
    await copyLargeFiles(inner.root, workspace, gitFolder);
    await copyCommits(inner, place, `${path}/`, depth + 1);
  }
}

/** Copies the content of Git LFS from a clone to a git directory of the workspace. */
async function copyLargeFiles(root: string, workspace: string, gitFolder: string): Promise<void> {
  const objects = join(root, ".git/lfs/objects");
  for (const entry of (await entriesBelow(objects).catch(nullIfMissing)) ?? []) {
    const source = join(entry.parentPath, entry.name);
    const path = join(gitFolder, "lfs/objects", relative(objects, source));
    if (entry.isFile() && (await statWorkspaceEntry(workspace, path)) === null) await copyToWorkspace(workspace, path, source);
  }
}

async function areCheckedOut(place: GitPlace, submodules: readonly TreeChange[]): Promise<boolean> {
  for (const { path, after } of submodules) {
    const checkout = await openCheckout(place, path);
    if (checkout === null || (await textOrNull(checkout.refs, ["rev-parse", "HEAD"])) !== after?.id) return false;
  }
  return true;
}
