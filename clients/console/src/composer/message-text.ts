import type { SCALARS } from "../../../../generated/gateway/scalars.ts";

/** Maximum length of a prompt. The compiler compares it with the spec, whose table is too large for the first page. */
export const MAX_PROMPT_LENGTH: (typeof SCALARS)["Prompt"]["maxLength"] = 100_000;
/** Number of characters that a prompt keeps of each end of a message that is too long. Instructions usually stand there. */
const EXCERPT_LENGTH = 2000;

/** Removes blank lines and spaces around a draft. The indentation of code and an empty first cell stay. Pure. */
export function trimDraft(draft: string): string {
  const trimmed = draft.trim();
  if (!/[\n\t]/.test(trimmed)) return trimmed;
  const start = draft.length - draft.trimStart().length;
  return draft.slice(draft.lastIndexOf("\n", start) + 1).trimEnd();
}

/** Returns the prompt for a message that is sent as a file. Pure. */
export function overflowPrompt(message: string, fileName: string): string {
  // Without half of a surrogate pair.
  const start = message.slice(0, EXCERPT_LENGTH).replace(/[\ud800-\udbff]$/, "");
  const end = message.slice(-EXCERPT_LENGTH).replace(/^[\udc00-\udfff]/, "");
  return [start, `[This message is too long to be shown here. The attached file ${fileName} has all of it.]`, end].join("\n\n");
}

/** Returns a text as a file whose name differs from the given ones. Pure. */
export function textFile(content: string, stem: string, others: readonly { readonly name: string }[]): File {
  let name = `${stem}.txt`;
  for (let count = 2; others.some((other) => other.name === name); count++) name = `${stem}-${count}.txt`;
  return new File([content], name, { type: "text/plain" });
}

/** Contents of the clipboard. */
export interface Pasted<Item> {
  readonly plain: string;
  readonly html: string;
  readonly files: readonly Item[];
}

/**
 * Returns the text and the files that a person means to paste. Office programs add an image of the copied text; file managers add the
 * names of the copied files, and browsers the address of a copied image. Pure.
 */
export function meantBy<Item extends Pick<File, "name" | "type">>({ plain, html, files }: Pasted<Item>): Omit<Pasted<Item>, "html"> {
  if (files.length === 0) return { plain, files };
  const lines = plain.split(/[\r\n]+/).filter((line) => line.trim() !== "");
  const isName = (line: string) => /^file:\/\//.test(line) || files.some(({ name }) => line === name || line.endsWith(`/${name}`));
  const isImage = /<img\b/i.test(html) && html.replace(/<[^<>]*>/g, "").trim() === "";
  if (isImage || lines.every(isName)) return { plain: "", files };
  return { plain, files: files.length === 1 && files[0]?.type.startsWith("image/") ? [] : files };
}
