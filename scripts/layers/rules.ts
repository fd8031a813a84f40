import type { Import } from "./imports.ts";
import { type Folder, type Layers, SERVER } from "./layers.ts";

/** A kind of import that is not allowed. */
export interface Rule {
  /** Printed with each violation. */
  readonly reason: string;
  readonly forbids: (one: Import) => boolean;
}

const PRODUCTS = ["server", "concordance", "clients", "conformance"];

/** Folders of `packages/`, and what each imports beside itself. */
const PACKAGES: Readonly<Record<string, readonly string[]>> = {
  async: [],
  bundle: [],
  conversation: [],
  "docs-page": [],
  "event-log": [],
  json: [],
  metrics: [],
  network: ["async"],
  "project-setup": ["strings", "text-files"],
  rooms: ["async", "event-log"],
  streams: [],
  strings: [],
  "text-files": [],
};

/** Tests may import whatever they test with. */
const TESTS = /\.test\.ts$|\/testing\/|^server\/test\//;

const namesOf = (folders: readonly Folder[]) => folders.map(({ name }) => name);

/** Whether a file is below one of some folders. @param parent their common folder, with its slash */
const isIn = (path: string, names: readonly string[], parent = "") => names.some((name) => path.startsWith(`${parent}${name}/`));

/** Whether an import leads from one of some folders to another of them. */
const crosses = ({ from, to }: Import, folders: readonly string[]) =>
  isIn(from, folders) && isIn(to, folders) && !folders.some((folder) => isIn(from, [folder]) && isIn(to, [folder]));

/** Whether the rules apply to a file. */
export function isLayered(path: string): boolean {
  return isIn(path, [...PRODUCTS, "scripts", "packages"]) && !TESTS.test(path);
}

export const FORBIDDEN: readonly Rule[] = [
  ...layerRules("server", SERVER),
  {
    reason:
      "Products import nothing from each other but #concordance-client. Define what crosses the network in spec/, and import it from " +
      "generated/.",
    forbids: (one) => crosses(one, PRODUCTS) && !isIn(one.to, ["clients/concordance"]),
  },
  {
    reason: "The console and the CLI import nothing from each other. Move what both use to clients/shared/.",
    forbids: (one) => crosses(one, ["clients/console", "clients/cli"]),
  },
  {
    reason: "Import #sdk, #sdk/view or #concordance-client instead of a relative path. They resolve to the sources.",
    forbids: ({ from, to, isRelative }) =>
      isRelative && isIn(from, ["console", "cli", "shared"], "clients/") && isIn(to, ["typescript", "concordance"], "clients/"),
  },
  ...Object.entries(PACKAGES).map(([name, uses]) => ({
    reason:
      `packages/${name}/ runs without the products; it may import from ${uses.join(", ") || "no other folder"}. ` +
      "Pass in what a product does.",
    forbids: ({ from, to }: Import) => isIn(from, [name], "packages/") && !isIn(to, [name, ...uses], "packages/"),
  })),
];

/** Returns the rules for the subfolders of a folder, and for theirs. */
function layerRules(parent: string, layers: Layers): Rule[] {
  const rules = layers.flatMap((folders, layer) => {
    const below = layers.slice(0, layer).flatMap(namesOf);
    return folders.flatMap((folder) => [
      folderRule(parent, folder, below),
      ...(folder.layers === undefined ? [] : layerRules(`${parent}/${folder.name}`, folder.layers)),
    ]);
  });
  const unplaced = new RegExp(`^${parent}/(?!(${layers.flatMap(namesOf).join("|")})/)[^/]+/`);
  const placed: Rule = {
    reason: "The folder is in no layer. Choose one that the architecture page names, or add it to scripts/layers/layers.ts.",
    forbids: ({ from }) => unplaced.test(from),
  };
  return [...rules, placed];
}

function folderRule(parent: string, { name, holds, uses = [] }: Folder, below: readonly string[]): Rule {
  const allowed = [...uses, ...below];
  const folder = `${parent}/${name}/`;
  return {
    reason:
      `${folder} holds ${holds}; in ${parent}/ it may import from ${allowed.join(", ") || "no other folder"}. ` +
      "Declare a type in the lowest folder that produces it. Pass in what an upper layer does, as a function or a small interface.",
    forbids: ({ from, to }) => from.startsWith(folder) && isIn(to, [parent]) && !isIn(to, [name, ...allowed], `${parent}/`),
  };
}
