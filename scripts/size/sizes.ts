/** Size of some files. */
interface Size {
  files: number;
  /** Characters other than white space, so that the format of the code has no effect. */
  characters: number;
}

/** Sizes of the hand-written code, by part. */
export type Sizes = ReadonlyMap<string, Readonly<Record<(typeof KINDS)[number], Size>>>;

const KINDS = ["source", "tests"] as const;
const CODE = /\.(tsx?|m?js|css|py|go|java|tsp)$/;
const NOT_WRITTEN = /(^|\/)_?generated\/|_generated\.go$|^scripts\/compatibility\/released\//;
/** In release 0.2.0, slow tests end in `-test.ts`. */
const TEST = /[.-]test\.ts$|_test\.go$|(^|\/)(test|tests|testing|e2e)\//;
const TOTAL = "total";

/** Whether a file of the repository is hand-written code. */
export function isCounted(path: string): boolean {
  return CODE.test(path) && !NOT_WRITTEN.test(path);
}

/** Adds up counted files. Each client is a part, as is each other top folder. Pure. */
export function sizesOf(files: Iterable<readonly [path: string, text: string]>): Sizes {
  const sizes = new Map<string, Record<(typeof KINDS)[number], Size>>();
  for (const [path, text] of files) {
    const characters = text.replace(/\s+/g, "").length;
    for (const part of [/^(clients\/)?[^/]+(?=\/)/.exec(path)?.[0] ?? ".", TOTAL]) {
      const ofPart = sizes.get(part) ?? { source: { files: 0, characters: 0 }, tests: { files: 0, characters: 0 } };
      const size = ofPart[TEST.test(path) ? "tests" : "source"];
      size.files++;
      size.characters += characters;
      sizes.set(part, ofPart);
    }
  }
  return sizes;
}

/** Formats sizes as a table, each with its change if there are earlier ones. Pure. */
export function sizeTable(now: Sizes, before?: Sizes): string {
  const parts = [...new Set([...now.keys(), ...(before?.keys() ?? [])])].filter((part) => part !== TOTAL).sort();
  const columns = KINDS.flatMap((kind) => (["files", "characters"] as const).map((unit) => ({ kind, unit })));
  const withChange = (value: string, change: string) => (before === undefined ? [value] : [value, change]);
  const rowOf = (part: string) =>
    columns.flatMap(({ kind, unit }) => {
      const value = now.get(part)?.[kind][unit] ?? 0;
      const change = value - (before?.get(part)?.[kind][unit] ?? 0);
      return withChange(value.toLocaleString("en"), change === 0 ? "" : change.toLocaleString("en", { signDisplay: "always" }));
    });
  const rows = [
    ["part", ...columns.flatMap(({ kind, unit }) => withChange(unit === "files" ? `${kind}: files` : unit, ""))],
    ...[...parts, TOTAL].map((part) => [part, ...rowOf(part)]),
  ];
  const padded = (cell: string, index: number) => {
    const width = Math.max(...rows.map((row) => row[index]?.length ?? 0));
    return index === 0 ? cell.padEnd(width) : cell.padStart(width);
  };
  return rows.map((row) => row.map(padded).join("  ").trimEnd()).join("\n");
}
