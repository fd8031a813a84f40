import { truncate } from "../../../../core/security/error-message.ts";
import { fieldsOf } from "../../../../core/util/objects.ts";
import { inOneLine } from "../../../../core/util/text.ts";
import { textIn } from "./conversation.ts";

const LABEL_LENGTH = 100;

/** Writes a source in Markdown: a link to a web page, or the name of a file. Returns an empty string if it is neither. */
export function sourceLink(source: unknown): string {
  const { url, title, name } = fieldsOf(source);
  const address = /^https?:/i.test(textIn(url)) ? URL.parse(textIn(url)) : null;
  const given = textIn(title) || textIn(name) || (address?.hostname ?? "");
  const label = inOneLine(truncate(given, LABEL_LENGTH)).replace(/[\\[\]<>`*|]/g, "\\$&");
  return address === null ? label : `[${label}](${address.href.replaceAll("(", "%28").replaceAll(")", "%29")})`;
}

/** Writes sources in parentheses, each once. Returns an empty string if there are none. */
export function citationOf(sources: readonly unknown[]): string {
  const links = [...new Set(sources.map(sourceLink))].filter(Boolean);
  return links.length === 0 ? "" : `(${links.join(", ")})`;
}
