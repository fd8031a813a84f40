import type { Git } from "../../sessions/git/git.ts";

/** Size of a tree when it is checked out. */
export interface TreeSize {
  /** Number of files and folders. */
  readonly entries: number;
  readonly bytes: number;
}

const OBJECT_ID_BYTES = 20;
/** Depth of folders from which a tree counts as infinite. */
const MAX_TREE_DEPTH = 1000;

/**
 * Returns the size of the tree of each revision; zero for one that does not exist. Reads each tree once, however often it is contained: a
 * small pack can describe any number of files.
 *
 * @throws GitError
 */
export async function treeSizes(git: Git, revisions: readonly string[], signal: AbortSignal): Promise<TreeSize[]> {
  const run = (args: readonly string[], lines: readonly string[]) =>
    git.bytes(args, { input: lines.map((line) => `${line}\n`).join(""), signal });
  const linesOf = async (...call: Parameters<typeof run>) => (await run(...call)).toString().split("\n").slice(0, -1);
  const named = revisions.map((revision) => `${revision}^{tree}`);
  const roots = await linesOf(["cat-file", "--batch-check=%(objectname)"], named);
  const present = roots.filter((line) => !line.endsWith(" missing"));
  const objects = await linesOf(["rev-list", "--objects", "--no-object-names", "--stdin"], present);
  const sizes = new Map<string, TreeSize>();
  const treeIds: string[] = [];
  for (const [id = "", type, size] of (await linesOf(["cat-file", "--batch-check"], objects)).map((line) => line.split(" "))) {
    if (type === "tree") treeIds.push(id);
    else sizes.set(id, { entries: 0, bytes: Number(size) });
  }
  const trees = splitObjects(await run(["cat-file", "--batch"], treeIds));
  const sizeOf = (id: string, depth: number): TreeSize => {
    const known = sizes.get(id);
    if (known !== undefined) return known;
    if (depth === MAX_TREE_DEPTH) return { entries: Number.POSITIVE_INFINITY, bytes: 0 };
    const size = { entries: 0, bytes: 0 };
    for (const child of childrenOf(trees.get(id) ?? Buffer.alloc(0))) {
      const { entries, bytes } = sizeOf(child, depth + 1);
      size.entries += 1 + entries;
      size.bytes += bytes;
    }
    sizes.set(id, size);
    return size;
  };
  return roots.map((id) => sizeOf(id, 0));
}

/** Returns the contents in the output of `cat-file --batch`, by ID. */
function splitObjects(output: Buffer): Map<string, Buffer> {
  const contents = new Map<string, Buffer>();
  for (let at = 0; at < output.length; ) {
    const start = output.indexOf("\n", at) + 1;
    const [id = "", , size] = output.toString("latin1", at, start - 1).split(" ");
    contents.set(id, output.subarray(start, start + Number(size)));
    at = start + Number(size) + 1;
  }
  return contents;
}

/** Yields the IDs of the entries of a tree. Each follows the NUL that ends its name. */
function* childrenOf(tree: Buffer): Generator<string> {
  for (let end = tree.indexOf(0); end >= 0; end = tree.indexOf(0, end + 1 + OBJECT_ID_BYTES))
    yield tree.toString("hex", end + 1, end + 1 + OBJECT_ID_BYTES);
}
