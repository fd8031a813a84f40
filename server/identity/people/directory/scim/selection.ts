import { isRecord } from "../../../../core/util/objects.ts";
import { type Attributes, pathNames } from "./attributes.ts";

/** Names that lead to an attribute, in lower case. */
type Path = readonly string[];

type Selector = (value: unknown) => unknown;

const ALWAYS: readonly Path[] = [["id"], ["schemas"]];

/** The attributes of a response, by the parameters `attributes` and `excludedAttributes` (RFC 7644 section 3.9). Pure. */
export class Selection {
  readonly #select: Selector;

  constructor(included: string | undefined, excluded: string | undefined) {
    const wanted = included ? [...ALWAYS, ...pathsOf(included)] : null;
    const unwanted = excluded ? pathsOf(excluded).filter(([first]) => !ALWAYS.some(([name]) => name === first)) : [];
    this.#select = selector(wanted, unwanted);
  }

  /** Whether a response has an attribute, or a part of it. */
  has(name: string): boolean {
    return name in this.of({ [name]: true });
  }

  /** Returns the selected parts of a resource. */
  of(resource: Attributes): Attributes {
    return this.#select(resource) as Attributes;
  }
}

function pathsOf(list: string): Path[] {
  return list.split(",").map((path) => pathNames(path.trim()).map((name) => name.toLowerCase()));
}

/** @param wanted null for all */
function selector(wanted: readonly Path[] | null, unwanted: readonly Path[]): Selector {
  if (wanted === null && unwanted.length === 0) return (value) => value;
  // The items of a list have the same names, and a group may have many.
  const parts = new Map<string, Selector | null>();
  const select: Selector = (value) => {
    if (Array.isArray(value)) return value.map(select);
    if (!isRecord(value)) return value;
    const entries = Object.entries(value).flatMap(([name, part]) => {
      if (!parts.has(name)) parts.set(name, partSelector(name.toLowerCase(), wanted, unwanted));
      const selectPart = parts.get(name);
      return selectPart ? [[name, selectPart(part)]] : [];
    });
    return Object.fromEntries(entries);
  };
  return select;
}

/** Returns null if nothing of an attribute is selected. */
function partSelector(name: string, wanted: readonly Path[] | null, unwanted: readonly Path[]): Selector | null {
  const below = (paths: readonly Path[]) => paths.filter(([first]) => first === name).map((path) => path.slice(1));
  const isWhole = (path: Path) => path.length === 0;
  const [included, excluded] = [wanted && below(wanted), below(unwanted)];
  if (included?.length === 0 || excluded.some(isWhole)) return null;
  return selector(included?.some(isWhole) ? null : included, excluded);
}
