import type { Plugin } from "vite";

/** Kinds of Mermaid diagrams that the console draws. Each adds 15 to 140 KiB to the package; the others are shown as source. */
const DIAGRAMS = new Set(
  "architecture c4 class er flowchart gantt gitgraph journey mindmap pie quadrant sequence state timeline xychart".split(" "),
);
const OMITTED = "\0mermaid-omitted";
const MERMAID = /\/node_modules\/(?:mermaid|@mermaid-js\/(?:diagram-(\w+)|[\w-]+))\//;

/** Leaves out rare kinds of diagrams, the large layout for swimlanes, and Mermaid's output as text. */
export const commonDiagramsOnly: Plugin = {
  name: "common-diagrams-only",
  apply: "build",
  enforce: "pre",
  resolveId: {
    filter: { id: /^@mermaid-js\/(?:diagram-|core\/layout\/swimlane$)|^\.\.?\/ascii(?:\.js|\/generated\/loaders\.js)$/ },
    handler(source, importer = "") {
      const [, kind = ""] = /^@mermaid-js\/diagram-(\w+)/.exec(source) ?? [];
      return MERMAID.test(importer) && !DIAGRAMS.has(kind) ? OMITTED : null;
    },
  },
  load: { filter: { id: /mermaid-omitted$/ }, handler: () => 'throw new Error("The console does not draw this kind of diagram.");' },
};

/** Leaves out KaTeX's fonts in older formats. Every supported browser reads WOFF2. */
export const woff2Only: Plugin = {
  name: "woff2-only",
  enforce: "pre",
  transform: {
    filter: { id: /\/katex\.min\.css$/ },
    handler: (css) => css.replaceAll(/,url\([^)]+\.(?:woff|ttf)\) format\("\w+"\)/g, ""),
  },
};

/** Returns the pattern for a chunk's name. Mermaid's have a prefix, because many are named `dist` or `index`. */
export function chunkName(moduleIds: readonly string[]): string {
  const matches = moduleIds.map((id) => MERMAID.exec(id));
  if (matches.length === 0 || matches.includes(null)) return "[name]";
  return `mermaid-${matches.at(-1)?.[1] ?? "[name]"}`;
}
