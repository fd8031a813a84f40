import { join } from "node:path";

/** Chunks in the order in which pages need them. Each has what its modules import, unless an earlier one has it. */
const STAGES = Object.entries({
  console: ["main.tsx"],
  common: [
    "repositories/source-bar.tsx",
    "repositories/setup-card.tsx",
    "home/landing-queues.tsx",
    "settings/settings-frame.tsx",
    "content/one-time-text.tsx",
    "ui/list-section.tsx",
    "ui/confirm-dialog.tsx",
    "ui/select-field.tsx",
    "ui/switch.tsx",
  ],
  session: ["conversation/session-page.tsx"],
  review: ["files/changes.tsx", "review/session-parts.ts", "review/delivery/delivery-button.tsx"],
});
const ACCOUNT = ["account/account.tsx"];

interface ModuleGraph {
  getModuleInfo(id: string): { readonly importedIds: readonly string[] } | null;
}

const imported = new Map<readonly string[], Set<string>>();

/** Returns the chunk of a module; null leaves it to the bundler, which would split these into dozens of small files. */
export function stageOf(id: string, graph: ModuleGraph): string | null {
  const [name] = STAGES.find(([, roots]) => importedBy(roots, graph).has(id)) ?? [];
  if (name === undefined) return null;
  // The pages of an account must not start the console.
  return importedBy(ACCOUNT, graph).has(id) ? `${name}-shared` : name;
}

function importedBy(roots: readonly string[], graph: ModuleGraph): Set<string> {
  let ids = imported.get(roots);
  if (ids === undefined) {
    ids = new Set(roots.map((root) => join(import.meta.dirname, "src", root)));
    for (const id of ids) for (const next of graph.getModuleInfo(id)?.importedIds ?? []) ids.add(next);
    imported.set(roots, ids);
  }
  return ids;
}
