import { isLoopbackHost } from "../../../packages/network/public-address.ts";

const ADDRESS = String.raw`https?://[^\s<>()"'\x60]{1,2000}`;
/** Code, which is not a link; an inline link or image; the definition of a reference; or an address by itself. */
const PLACES = new RegExp(
  [
    String.raw`^ {0,3}\x60{3}[^]*?(?:\n {0,3}\x60{3}|(?![^]))|\x60[^\x60\n]{1,2000}\x60`,
    String.raw`!?\[([^[\]\n]{0,500})\]\(<?(${ADDRESS})>?(?: "[^"\n]{0,500}")?\)`,
    String.raw`(?:^\[[^[\]\n]{1,500}\]: {0,3})?(?:<(${ADDRESS})>|(${ADDRESS})(?<![.,;:!?*_]))`,
  ].join("|"),
  "gim",
);

/** Turns the links to loopback addresses in Markdown into text, because they lead nowhere for other people. Pure. */
export function withoutLoopbackLinks(markdown: string): string {
  return markdown.replace(PLACES, (whole, label: string | undefined, ...found: (string | undefined)[]) => {
    const address = found.slice(0, 3).find((one) => one !== undefined) ?? "";
    const host = URL.parse(address)?.hostname.replace(/^\[|\]$|\.$/g, "");
    if (host === undefined || !isLoopbackHost(host)) return whole;
    return label === undefined || label.includes("://") ? `\`${address.replace(/^https?:\/\//i, "")}\`` : label;
  });
}
