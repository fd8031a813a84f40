import type { CodeNode } from "../../content/highlight.ts";
import type { Range } from "./word-marks.ts";

/** A piece of a line in one colour. */
export interface Token {
  readonly text: string;
  /** Empty for the colour of the text. */
  readonly className: string;
}

/** Splits highlighted code into lines, so that a comment or a string keeps its colour on each of them. Pure. */
export function tokensByLine(nodes: readonly CodeNode[]): Token[][] {
  const lines: Token[][] = [[]];
  const visit = (node: CodeNode, className: string) => {
    if (typeof node !== "string") {
      for (const child of node.children) visit(child, node.className);
      return;
    }
    for (const [index, text] of node.split("\n").entries()) {
      if (index > 0) lines.push([]);
      if (text !== "") lines.at(-1)?.push({ text, className });
    }
  };
  for (const node of nodes) visit(node, "");
  return lines;
}

/** Returns the tokens of a part of a line, cut at its ends. Pure. */
export function tokensIn(tokens: readonly Token[], [start, end]: Range): Token[] {
  let offset = 0;
  return tokens.flatMap(({ text, className }) => {
    const part = text.slice(Math.max(0, start - offset), Math.max(0, end - offset));
    offset += text.length;
    return part === "" ? [] : [{ text: part, className }];
  });
}
