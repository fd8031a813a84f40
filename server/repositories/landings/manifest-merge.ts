/* Merges manifests in which the two sides have changed different dependencies. Git sees a conflict if these are neighbours. Pure. */
import { isDeepStrictEqual } from "node:util";
import { parsedJson } from "../../core/util/json.ts";
import { isRecord } from "../../core/util/objects.ts";

const MANIFEST =
  /(?:^|\/)(?:package\.json|composer\.json|pyproject\.toml|Pipfile|[\w-]*requirements[\w-]*\.txt|Cargo\.toml|go\.mod|Gemfile)$/;
/** A line with one whole dependency, and its name. */
const ENTRY = /^\s*(?:require |gem )?["']?([@\w][\w@./-]*)(?!.*[[({\\]\s*$)/;
const CONFLICT = /^<{7} .*\n([\s\S]*?)^\|{7} .*\n([\s\S]*?)^={7}\r?\n([\s\S]*?)^>{7} .*\n/gm;

type Entries<Value> = ReadonlyMap<string, Value>;

/** Whether a file lists the dependencies of a project. */
export function isManifest(path: string): boolean {
  return MANIFEST.test(path);
}

/** Merges JSON by its fields. Returns null if they conflict, or if that would change the layout of other lines. */
export function mergeJson(ours: string, ancestor: string, theirs: string): string | null {
  const indent = /^[ \t]+/m.exec(theirs)?.[0];
  const print = (value: unknown) => JSON.stringify(value, null, indent) + (theirs.endsWith("\n") ? "\n" : "");
  const [own, before, other] = [ours, ancestor, theirs].map((text) => parsedJson(text.trim()));
  const merged = isRecord(before) && print(own) === ours && print(other) === theirs ? mergeFields(own, before, other) : undefined;
  return merged === undefined ? null : print(merged);
}

/** Only the tables of dependencies are merged further. In other ones, such as `exports`, the order has a meaning. */
function mergeFields(ours: unknown, ancestor: unknown, theirs: unknown, name?: string): unknown {
  if (!isRecord(ours) || !isRecord(theirs) || (name !== undefined && !/dependencies$|^require/i.test(name))) return undefined;
  const fieldsOf = (value: unknown) => new Map(isRecord(value) ? Object.entries(value) : []);
  const merged = mergeEntries(fieldsOf(ours), fieldsOf(ancestor), fieldsOf(theirs), mergeFields);
  return merged && Object.fromEntries(merged);
}

/** Resolves the conflicts in the output of `git merge-file --diff3`. Returns null unless each is between different dependencies. */
export function mergeLines(marked: string): string | null {
  const merged = marked.replace(CONFLICT, (conflict, ...sides: string[]) => {
    const [ours = [], ancestor = [], theirs = []] = sides.slice(0, 3).map((text): string[] => text.match(/.*\r?\n/g) ?? []);
    const start = sharedLength(ours, theirs);
    const end = sharedLength(ours.slice(start).reverse(), theirs.slice(start).reverse());
    const middleOf = (lines: string[]) => lines.slice(start, lines.length - end);
    const lines = mergeDependencies(middleOf(ours), ancestor, middleOf(theirs));
    return lines === undefined ? conflict : [...ours.slice(0, start), ...lines, ...ours.slice(ours.length - end)].join("");
  });
  return /^[<|>]{7} /m.test(merged) ? null : merged;
}

function sharedLength(one: string[], other: string[]): number {
  const index = one.findIndex((line, at) => line !== other[at]);
  return index === -1 ? one.length : index;
}

function mergeDependencies(ours: string[], ancestor: string[], theirs: string[]): string[] | undefined {
  const byName = (lines: string[]) => new Map(lines.map((line) => [ENTRY.exec(line)?.[1] ?? "", line.replace(/,(?=\r?\n)/, "")]));
  const [own, before, other] = [byName(ours), byName(ancestor), byName(theirs)];
  if (own.has("") || other.has("") || own.size < ours.length || other.size < theirs.length) return undefined;
  // Without the surrounding tables, a removal looks like a move to another table.
  if ([...before.keys()].some((name) => own.has(name) !== other.has(name))) return undefined;
  const hasLastComma = [ours, theirs].some((lines) => /,\r?\n/.test(lines.at(-1) ?? ""));
  return mergeEntries(own, before, other, () => undefined)?.map(([, line], index, { length }) =>
    /^\s*["']/.test(line) && (hasLastComma || index < length - 1) ? line.replace(/\r?\n/, ",$&") : line,
  );
}

/** Returns undefined for a conflict. Sorted entries stay sorted. @param mergeValues merges an entry that both sides have changed */
function mergeEntries<Value>(
  ours: Entries<Value>,
  ancestor: Entries<Value>,
  theirs: Entries<Value>,
  mergeValues: (...values: [Value | undefined, Value | undefined, Value | undefined, name: string]) => Value | undefined,
): [string, Value][] | undefined {
  const byName = (one: string, other: string) => one.localeCompare(other, "en");
  const isSorted = [ours, theirs].every((side) => isDeepStrictEqual([...side.keys()], [...side.keys()].sort(byName)));
  const names = [...new Set([...theirs.keys(), ...ours.keys()])];
  const same = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other);
  const merged: [string, Value][] = [];
  for (const name of isSorted ? names.sort(byName) : names) {
    const [own, before, other] = [ours.get(name), ancestor.get(name), theirs.get(name)];
    const isContested = !same(own, other) && !same(own, before) && !same(other, before);
    const value = isContested ? mergeValues(own, before, other, name) : same(own, before) ? other : own;
    if (value !== undefined) merged.push([name, value]);
    else if (isContested) return undefined;
  }
  return merged;
}
