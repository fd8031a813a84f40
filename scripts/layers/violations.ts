import { cruise, type ICruiseResult, type IModule } from "dependency-cruiser";
import { FORBIDDEN, OPTIONS } from "./rules.ts";

/** Folders whose imports are checked. */
const CHECKED = ["server", "concordance", "clients", "conformance", "scripts", "packages"];

/**
 * Lists the imports that break the layers, a message each. Cycles between folders are reported once the layers hold: an import
 * of an upper layer closes many of them.
 *
 * @param root absolute path of the checkout
 */
export async function layerViolations(root: string, folders: readonly string[] = CHECKED): Promise<string[]> {
  const { output } = await cruise([...folders], { ...OPTIONS, baseDir: root, ruleSet: { forbidden: FORBIDDEN }, validate: true });
  const { modules, summary } = output as ICruiseResult;
  const imports = summary.violations.filter(({ cycle }) => cycle === undefined);
  if (imports.length > 0) return imports.map(({ from, to, rule }) => `${from} imports ${to}\n  ${explanationOf(rule.name)}`);
  const cycles = summary.violations.map(({ from, cycle = [], rule }) => ({ path: [from, ...cycle.map(({ name }) => name)], rule }));
  return independent(cycles).map(({ path, rule }) => {
    const examples = stepsOf(path).map(([from, to]) => `  ${exampleOf(modules, from, to)}\n`);
    return `${path.join(" → ")}\n${examples.join("")}  ${explanationOf(rule.name)}`;
  });
}

function explanationOf(rule: string): string {
  return FORBIDDEN.find(({ name }) => name === rule)?.comment ?? rule;
}

/** Omits cycles that share a step with a shorter one: a single import can close many. */
function independent<Cycle extends { readonly path: readonly string[] }>(cycles: readonly Cycle[]): Cycle[] {
  const seen = new Set<string>();
  return cycles
    .toSorted((one, other) => one.path.length - other.path.length)
    .filter(({ path }) => {
      const steps = stepsOf(path).map(String);
      const isNew = !steps.some((step) => seen.has(step));
      for (const step of steps) seen.add(step);
      return isNew;
    });
}

function stepsOf(path: readonly string[]): [from: string, to: string][] {
  return path.slice(1).map((to, index) => [path[index] ?? "", to]);
}

/** Names an import from one folder to another, and how many more there are. */
function exampleOf(modules: readonly IModule[], from: string, to: string): string {
  const found = modules
    .filter(({ source }) => source.startsWith(`${from}/`))
    .flatMap(({ source, dependencies }) =>
      dependencies.filter(({ resolved }) => resolved.startsWith(`${to}/`)).map(({ resolved }) => `${source} imports ${resolved}`),
    );
  return `${found[0]}${found.length > 1 ? ` (and ${found.length - 1} more)` : ""}`;
}
