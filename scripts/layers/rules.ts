import type { ICruiseOptions, IForbiddenRuleType } from "dependency-cruiser";
import { type Folder, type Layers, SERVER } from "./layers.ts";

const PRODUCTS = "server|concordance|clients|conformance";

/** Folders of `packages/`, and what each imports beside itself. */
const PACKAGES: Readonly<Record<string, readonly string[]>> = {
  async: [],
  bundle: [],
  "event-log": [],
  metrics: [],
  network: ["async"],
  "project-setup": [],
  rooms: ["async", "event-log"],
  "text-files": [],
};

/** Tests may import whatever they test with. */
const TESTS = String.raw`\.test\.ts$|/testing/|^server/test/`;

const namesOf = (folders: readonly Folder[]) => folders.map(({ name }) => name);

/** Rules for dependency-cruiser. The comment of a rule is printed with its violations. */
export const FORBIDDEN: IForbiddenRuleType[] = [
  ...layerRules("server", SERVER),
  {
    name: "products are independent",
    comment:
      "Products import nothing from each other but #concordance-client. Define what crosses the network in spec/, and import it from " +
      "generated/.",
    severity: "error",
    from: { path: `^(${PRODUCTS})/` },
    to: { path: `^(${PRODUCTS})/`, pathNot: "^($1|clients/concordance)/" },
  },
  {
    name: "the console and the CLI are independent",
    comment: "The console and the CLI import nothing from each other. Move what both use to clients/shared/.",
    severity: "error",
    from: { path: "^clients/(console|cli)/" },
    to: { path: "^clients/(console|cli)/", pathNot: "^clients/$1/" },
  },
  {
    name: "clients import the SDK by name",
    comment: "Import #sdk, #sdk/view or #concordance-client instead of a relative path. They resolve to the sources.",
    severity: "error",
    from: { path: "^clients/(console|cli|shared)/" },
    to: { path: "^clients/(typescript|concordance)/", dependencyTypesNot: ["aliased-subpath-import"] },
  },
  ...Object.entries(PACKAGES).map(([name, uses]) => ({
    name: `packages/${name}`,
    comment:
      `packages/${name}/ runs without the products; it may import from ${uses.join(", ") || "no other folder"}. ` +
      "Pass in what a product does.",
    severity: "error" as const,
    from: { path: `^packages/${name}/` },
    to: { path: "^[^/]+/", pathNot: `^packages/(${[name, ...uses].join("|")})/` },
  })),
  {
    name: "no cycles between folders",
    comment: "These folders import each other. Move what both need into the lower one, or into a folder below both.",
    severity: "error",
    scope: "folder",
    from: {},
    to: { circular: true },
  },
];

export const OPTIONS: ICruiseOptions = {
  // TypeScript 7.0 has no parser that tools can call.
  parser: "swc",
  includeOnly: "^(server|concordance|clients|conformance|scripts|packages)/",
  exclude: { path: `${TESTS}|/(dist|generated|node_modules)/` },
};

/** Returns the rules for the subfolders of a folder, and for theirs. */
function layerRules(parent: string, layers: Layers): IForbiddenRuleType[] {
  const rules = layers.flatMap((folders, layer) => {
    const below = layers.slice(0, layer).flatMap(namesOf);
    return folders.flatMap((folder) => [
      folderRule(parent, folder, below),
      ...(folder.layers === undefined ? [] : layerRules(`${parent}/${folder.name}`, folder.layers)),
    ]);
  });
  const placed: IForbiddenRuleType = {
    name: `every folder of ${parent} has a layer`,
    comment: "The folder is in no layer. Choose one that the architecture page names, or add it to scripts/layers/layers.ts.",
    severity: "error",
    from: { path: `^${parent}/[^/]+/`, pathNot: `^${parent}/(${layers.flatMap(namesOf).join("|")})/` },
    to: {},
  };
  return [...rules, placed];
}

function folderRule(parent: string, { name, holds, uses = [] }: Folder, below: readonly string[]): IForbiddenRuleType {
  const allowed = [...uses, ...below];
  return {
    name: `${parent}/${name}`,
    comment:
      `${parent}/${name}/ holds ${holds}; in ${parent}/ it may import from ${allowed.join(", ") || "no other folder"}. ` +
      "Declare a type in the lowest folder that produces it. Pass in what an upper layer does, as a function or a small interface.",
    severity: "error",
    from: { path: `^${parent}/${name}/` },
    to: { path: `^${parent}/`, pathNot: `^${parent}/(${[name, ...allowed].join("|")})/` },
  };
}
