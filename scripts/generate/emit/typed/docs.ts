/** A paragraph as its lines, or a list as its items. */
interface Block {
  readonly isList: boolean;
  readonly lines: string[];
}

/** Splits a description of the spec, which is Markdown, into paragraphs and lists. */
export function blocksOf(doc: string): Block[] {
  return doc.split(/\n\s*\n/).flatMap((paragraph) => {
    const [text = "", ...items] = paragraph.split(/^\s*- /m);
    const blocks = [
      { isList: false, lines: text.split("\n").flatMap((line) => line.trim() || []) },
      { isList: true, lines: items.map((item) => item.trim().replaceAll(/\s*\n\s*/g, " ")) },
    ];
    return blocks.filter(({ lines }) => lines.length > 0);
  });
}

/** Indents the lines of some code that are not empty. */
export function indented(code: string, indent: string): string {
  return code.replaceAll(/^(?=.)/gm, indent);
}
