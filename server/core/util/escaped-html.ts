/** Returns text as HTML that shows it, in elements and in quoted attributes. */
export function escapedHtml(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll('"', "&quot;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}
