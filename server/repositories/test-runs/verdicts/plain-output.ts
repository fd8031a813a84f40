/* Restores the output of the runners from that of a package manager. Pure. */
import { withoutEscapes } from "../../../core/util/text.ts";
import { MAX_LINE_LENGTH } from "./file-change.ts";

/** The lines with which pnpm begins and ends the script of a package. The group is the label of all its other lines. */
const SCRIPT_BOUNDARY = /^(\S[^$:]* [\w:.-]+)(?:\$ |: (?:Done|Failed)$)/;
const LABELLED = /^(.*?):(?: |$)(.*)/s;

/** Returns the lines of an output without colours. In a workspace, the lines of each package come together, and lose their label. */
export function plainLines(output: string): string[] {
  const lines = withoutEscapes(output).split("\n");
  const boundaries = lines.map((line) => SCRIPT_BOUNDARY.exec(line.slice(0, MAX_LINE_LENGTH))?.[1]);
  const labels = new Set(boundaries);
  const labelled = lines.map((line, index) => {
    const [, label = "", text = ""] = LABELLED.exec(line) ?? [];
    return labels.has(label) ? { key: label, text } : { key: boundaries[index] ?? index, text: line };
  });
  return [...Map.groupBy(labelled, ({ key }) => key).values()].flat().map(({ text }) => text);
}
