import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ChangedFile } from "../../../generated/gateway/types.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { configVariables, type Git, splitRecords } from "../git/git.ts";
import { resolvePaths } from "../git/store-queries.ts";

const RULES = ".gitattributes";
/** Lock files, and files that tools write under a fixed name. */
const NAMES =
  /^(package-lock\.json|npm-shrinkwrap\.json|pnpm-lock\.yaml|go(\.work)?\.sum|packages\.lock\.json|Package\.resolved|\.terraform\.lock\.hcl|pylock\.toml|conda-lock\.yml|Manifest\.toml|\.pnp\.(cjs|loader\.mjs))$/;
/** Endings of lock files, minified files, source maps and the output of code generators. */
const ENDINGS =
  /(\.(lock|lockfile)|\.min\.(m?js|css)|\.([cm]?js|css)\.map|\.pb(\.gw)?\.(go|cc|h)|_pb2(_grpc)?\.pyi?|\.(g|freezed)\.dart|\.[dD]esigner\.cs)$/;

/** Values of a file's attributes, as `git check-attr` prints them. */
type Attributes = Readonly<Record<string, string>>;

/**
 * Sets `generated` of lock files and generated files.
 *
 * @param base the tree whose attributes count, which the session must not have changed; null if only names count
 */
export async function markGenerated(git: Git, base: string | null, files: readonly ChangedFile[]): Promise<ChangedFile[]> {
  const paths = files.map(({ path }) => path);
  const attributes = base === null || paths.length === 0 ? null : await attributesOf(git, base, paths);
  return files.map((file) => (isGenerated(file, attributes?.get(file.path) ?? {}) ? { ...file, generated: true } : file));
}

/** Returns those of some paths that are lock files or generated files, by their names or by the attributes of a tree. */
export async function generatedPaths(git: Git, base: string, paths: readonly string[]): Promise<Set<string>> {
  const attributes = await attributesOf(git, base, paths);
  // That a diff is hidden does not declare a file as generated.
  return new Set(paths.filter((path) => isGenerated({ path, binary: true }, attributes.get(path) ?? {})));
}

function isGenerated({ path, binary }: Pick<ChangedFile, "path" | "binary">, attributes: Attributes): boolean {
  const name = path.slice(path.lastIndexOf("/") + 1);
  if (name === RULES) return false;
  const stated = attributes["linguist-generated"] ?? attributes["gitlab-generated"];
  if (stated !== undefined) return stated !== "unset" && stated !== "false";
  // The attribute `binary`, which is common for images, also unsets `diff`.
  return (attributes["diff"] === "unset" && !binary) || NAMES.test(name) || ENDINGS.test(name);
}

/** Reads attributes through a temporary index that has only the files with rules, because git before 2.40 cannot read them from a tree. */
async function attributesOf(git: Git, tree: string, paths: readonly string[]): Promise<Map<string, Attributes>> {
  const folders = new Set([""]);
  for (const path of paths) {
    await yieldIfBusy();
    for (const { index } of path.matchAll(/\//g)) folders.add(path.slice(0, index + 1));
  }
  const names = [...folders].filter((folder) => !folder.includes("\n")).map((folder) => folder + RULES);
  const ids = await resolvePaths(git, tree, names);
  const entries = ids.flatMap((id, index) => (id === null ? [] : `100644 ${id}\t${names[index]}\0`));
  const found = new Map<string, Attributes>();
  if (entries.length === 0) return found;
  const scratch = await mkdtemp(join(tmpdir(), "diminuendo-attributes-"));
  try {
    const indexed = git.with({ GIT_INDEX_FILE: join(scratch, "index"), ...configVariables([["core.attributesFile", "/dev/null"]]) });
    // A review does not fail for rules that git rejects.
    await indexed.run(["update-index", "-z", "--index-info"], { input: entries.join("") });
    await removeByteOrderMarks(indexed);
    const args = ["check-attr", "--cached", "--stdin", "-z", "linguist-generated", "gitlab-generated", "diff"];
    const fields = (await indexed.run(args, { input: `${paths.join("\0")}\0` })).output.toString().split("\0");
    for (let at = 0; at + 3 < fields.length; at += 3) {
      const [path = "", name = "", value = ""] = fields.slice(at, at + 3);
      if (value !== "unspecified") found.set(path, { ...found.get(path), [name]: value });
    }
    return found;
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

/** Git skips the mark in a working file with rules, but not in an index. */
async function removeByteOrderMarks(indexed: Git): Promise<void> {
  const { output } = await indexed.run(["grep", "--cached", "-lz", "-F", "\ufeff"]);
  for (const name of splitRecords(output)) {
    const input = (await indexed.text(["cat-file", "blob", `:0:${name}`])).replace(/^\ufeff/, "");
    const id = await indexed.text(["hash-object", "-w", "--no-filters", "--stdin"], { input });
    await indexed.run(["update-index", "-z", "--index-info"], { input: `100644 ${id}\t${name}\0` });
  }
}
