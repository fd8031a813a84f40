import { dirname } from "node:path/posix";
import { cyclesOf, type Edge, stepsOf } from "./cycles.ts";
import { type Import, readImports } from "./imports.ts";
import { FORBIDDEN, isLayered } from "./rules.ts";

const FOLDER_CYCLE = "These folders import each other. Move what both need into the lower one, or into a folder below both.";
const FILE_CYCLE = "These files import each other. Move what both need into the lower one, or let it declare a small interface.";

/**
 * Lists the imports that break the layers, a message each. Cycles are reported once the layers hold: an import of an upper layer closes
 * many of them.
 *
 * @param root absolute path of the checkout
 */
export function layerViolations(root: string): string[] {
  const imports = readImports(root);
  const layered = imports.filter(({ from, to }) => isLayered(from) && isLayered(to));
  const forbidden = layered.flatMap((one) =>
    FORBIDDEN.filter(({ forbids }) => forbids(one)).map(({ reason }) => `${one.from} imports ${one.to}\n  ${reason}`),
  );
  if (forbidden.length > 0) return forbidden;
  const ofFolders = cyclesOf(layered.flatMap(folderEdges)).map((path) => {
    const examples = stepsOf(path).map((step) => `  ${exampleOf(layered, step)}\n`);
    return `${path.join(" → ")}\n${examples.join("")}  ${FOLDER_CYCLE}`;
  });
  return [...ofFolders, ...cyclesOf(imports).map((path) => `${path.join(" → ")}\n  ${FILE_CYCLE}`)];
}

/** Returns an edge to the folder of the imported file from each folder that the import leaves. */
function folderEdges({ from, to }: Edge): Edge[] {
  const folder = dirname(from);
  if (folder === "." || to.startsWith(`${folder}/`)) return [];
  return [{ from: folder, to: dirname(to) }, ...folderEdges({ from: folder, to })];
}

/** Names an import from one folder to another, and how many more there are. */
function exampleOf(imports: readonly Import[], step: Edge): string {
  const [first, ...more] = imports.filter(({ from, to }) => from.startsWith(`${step.from}/`) && to.startsWith(`${step.to}/`));
  return `${first?.from} imports ${first?.to}${more.length > 0 ? ` (and ${more.length} more)` : ""}`;
}
