import { hash } from "node:crypto";
import { posix } from "node:path";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import type { GitPlace } from "../../sessions/git/git-sandboxes.ts";
import type { Programs } from "../folders/folder-programs.ts";
import { readFiles } from "../folders/read-files.ts";
import { filtered } from "../setup/repository-files.ts";
import { ALL_ENTRIES, isAmong, isSettings, programsIn, redirectsKey } from "./program-files.ts";
import type { TrustedBase } from "./trusted-base.ts";
import { type Substitute, SYMLINK_MODE, WithheldFiles } from "./withheld-files.ts";

/** Code that agents load without a setting that names it. */
const PLUGIN_FILE = /^\.(opencode\/(plugin|tool)|(pi|github)\/extensions|agents\/plugins)/;

/** The grounds on which the files of a workspace are judged. */
export interface ReviewRules {
  /** See `SetupFacts.projectEntries`. None if the agent may use all files. */
  readonly entries: readonly string[];
  readonly base: TrustedBase;
  /** Set for a pull request. */
  readonly pullRequest?: { readonly isFork: boolean; readonly acceptedVersions: readonly string[] } | undefined;
  /** The user's folder, with its untracked files for agents. The clone has copies of them, unless it has committed files at their paths. */
  readonly folder?: { readonly path: string; readonly files: readonly string[]; readonly isTrusted: boolean } | undefined;
  /** Paths that turns or people have written in the session. Their uncommitted content needs no consent. */
  readonly edited: ReadonlySet<string>;
}

export interface Review {
  /** Withheld files that somebody can accept. */
  readonly pending: Programs;
  /** Identifies the files that differ from the base. */
  readonly version: string;
  /** Files of a pull request that are withheld permanently, because they could send a key elsewhere. */
  readonly redirecting: readonly string[];
  /** Whether files were written or marked. */
  readonly hasChanged: boolean;
}

/** Gives a workspace the files that its agent may use, and withholds the others. @throws GitError */
export async function reviewWorkspace(place: GitPlace, rules: ReviewRules, signal: AbortSignal): Promise<Review> {
  const { entries, base, pullRequest, folder, edited } = rules;
  const contentOf = async (path: string) => (await readFiles(place.workspace, [path])).get(path);
  const files = await WithheldFiles.open(place, signal);
  const isEdited = async (path: string) => {
    const content = edited.has(path) ? await contentOf(path) : undefined;
    return content !== undefined && !(content && base.files.get(path)?.content?.equals(content));
  };
  const wasWithheld = await files.release((path) => isAmong(ALL_ENTRIES, path) || base.concerns(path), [...base.files.keys()], isEdited);

  const tracked = await filtered([...files.index.keys()], base.concerns);
  const folders = new Set([...entries.map((entry) => entry.replace(/^\//, "")), ...tracked.map((path) => path.split("/", 1)[0] ?? "")]);
  const copied = folder?.isTrusted === false ? folder.files.filter((path) => !files.index.has(path)) : [];
  const planted = pullRequest?.isFork ? await plantedFiles(files, place.workspace, rules) : [];
  const uncommitted = new Set(
    [...(folders.size === 0 ? [] : await files.uncommitted(folders)), ...copied, ...planted].filter(base.concerns),
  );
  const own = new Set<string>();
  for (const path of uncommitted.intersection(edited)) {
    const [content, committed] = [await contentOf(path), await files.checkedOut(path)];
    // A file with a conflict has a stranger's lines, and so can one that was too large to compare.
    const isWritten = committed === null || content === undefined || content?.equals(committed) === false;
    if (isWritten && files.index.get(path)?.id !== "") own.add(path);
  }

  const [differing, redirecting, identity] = [new Map<string, string[]>(), [] as string[], [] as string[]];
  for (const path of [...new Set([...tracked, ...uncommitted, ...base.files.keys()])].sort()) {
    const [entry, trusted] = [files.index.get(path), base.files.get(path)];
    if (own.has(path) || (!uncommitted.has(path) && entry?.id === trusted?.id && entry?.mode === trusted?.mode)) continue;
    const content = entry !== undefined || uncommitted.has(path) ? await contentOf(path) : undefined;
    const lines = content === undefined ? null : await programsIn(path, content);
    const before = trusted === undefined ? null : await programsIn(path, trusted.mode === SYMLINK_MODE ? null : trusted.content);
    if (lines === null && before === null && !(trusted !== undefined && isSettings(path))) continue;
    const [added, removed] = [new Set(lines).difference(new Set(before)), new Set(before).difference(new Set(lines))];
    const changes = [...[...added].map((line) => `+ ${line}`), ...[...removed].map((line) => `- ${line}`)];
    differing.set(path, pullRequest === undefined ? (lines ?? []) : changes);
    // Settings that were not read can contain anything, and so can a symlink or a submodule in the place of their folder.
    const isUnknown = content === null && (isSettings(path) || !isAmong(entries, posix.dirname(path))) && isAmong(entries, path);
    if (pullRequest !== undefined && (isUnknown || redirectsKey(path, [...added]))) redirecting.push(path);
    identity.push(JSON.stringify([path, entry, content && hash("sha256", content)]));
  }

  const version = hash("sha256", identity.join());
  const isAccepted = pullRequest?.acceptedVersions.includes(version) === true;
  const withheld = new Map<string, Substitute | null>();
  // The base's files are restored with the folder that a symlink has replaced.
  const isKept = (path: string) => redirecting.some((one) => `${path}/`.startsWith(`${one}/`));
  for (const path of differing.keys().filter((one) => !isAccepted || isKept(one))) withheld.set(path, await substituteOf(path, rules));
  // The author of a fork can push further commits, and agents load changed settings while they run.
  const frozen = pullRequest?.isFork ? entries : [];
  const withholds = withheld.size > 0 || frozen.length > 0;
  const paths = tracked.filter((path) => isAmong(frozen, path) && !uncommitted.has(path) && !withheld.has(path));
  if (withholds) await files.withhold(withheld, uncommitted, { entries: frozen, paths });
  const pending = new Map(isAccepted ? [] : [...differing].filter(([path]) => !isKept(path)));
  return { pending, version, redirecting, hasChanged: wasWithheld || withholds };
}

/** Returns the settings and plugins that the code of a fork can have written, also ignored ones: all but the copies from the user's folder. */
async function plantedFiles(files: WithheldFiles, workspace: string, { entries, folder }: ReviewRules): Promise<string[]> {
  const names = entries.map((entry) => entry.replace(/^\//, ""));
  const found = names.length === 0 ? [] : await files.uncommitted(names, true);
  const loaded = found.filter((path) => !/\/(skills|node_modules)\//.test(path) && (isSettings(path) || PLUGIN_FILE.test(path)));
  const [present, originals] = [await readFiles(workspace, loaded), folder?.isTrusted ? await readFiles(folder.path, loaded) : undefined];
  return loaded.filter((path) => !originals?.get(path)?.equals(present.get(path) ?? Buffer.alloc(0)));
}

/** Returns the trusted version of a file: the user's own untracked one, or else that of the base. */
async function substituteOf(path: string, { base, folder }: ReviewRules): Promise<Substitute | null> {
  if (folder?.isTrusted && folder.files.includes(path)) {
    const [content, facts] = [(await readFiles(folder.path, [path])).get(path), await statWorkspaceEntry(folder.path, path)];
    if (content && facts) return { mode: facts.mode & 0o100 ? "100755" : "100644", content };
  }
  const { mode, content } = base.files.get(path) ?? {};
  return mode !== undefined && content ? { mode, content } : null;
}
