export { anchor } from "../../../packages/docs-page/anchor.ts";

/** Joins the parts of a page. Empty parts are omitted. */
export function page(...parts: string[]): string {
  return parts.filter((part) => part !== "").join("\n\n");
}

export function heading(level: number, text: string): string {
  return `${"#".repeat(level)} ${text}`;
}

export function code(text: string): string {
  return `\`${text}\``;
}

export function link(text: string, target: string): string {
  return `[${text}](${target})`;
}

/** Renders a table. Empty if there are no rows. */
export function table(headers: readonly string[], rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return "";
  const line = (cells: readonly string[]) => `| ${cells.map(cell).join(" | ")} |`;
  return [line(headers), line(headers.map(() => "---")), ...rows.map(line)].join("\n");
}

/** Formats text for a table cell: on one line, with `|` escaped. */
function cell(text: string): string {
  return text
    .replaceAll("|", "\\|")
    .replaceAll(/\n\s*\n|\n(?=- )/g, "<br>")
    .replaceAll(/\s*\n\s*/g, " ");
}

export function list(items: readonly string[]): string {
  return items.map((item) => `- ${item}`).join("\n");
}

export function block(language: string, text: string): string {
  return `\`\`\`${language}\n${text}\n\`\`\``;
}

/** Renders versions of an example, of which the first is open. A gateway shows them as tabs. */
export function alternatives(versions: readonly (readonly [label: string, markdown: string])[]): string {
  return versions
    .map(([label, markdown], at) => `<details${at === 0 ? " open" : ""}><summary>${label}</summary>\n\n${markdown}\n\n</details>`)
    .join("\n");
}

/** Renders a value as a JSON code block. Empty if it is undefined. */
export function jsonBlock(value: unknown): string {
  return value === undefined ? "" : block("json", JSON.stringify(value, null, 2));
}

/** Returns the first sentence of a text on one line. A list ends a sentence, too. */
export function firstSentence(text: string): string {
  const [paragraph = ""] = text.split(/\n\s*\n|\n\s*- /);
  const line = paragraph.replaceAll(/\s+/g, " ").trim();
  return /^.*?[^.][.:](?= [A-Z`]|$)/.exec(line)?.[0]?.replace(/:$/, ".") ?? line;
}
