const REFERENCE = /<([^<>|]+)(?:\|([^<>]*))?>/g;
/** References that notify a person, a group, or everybody in a channel. */
const MENTION = /<(?:@([^<>|]+)|!(?:here|channel|everyone|subteam\^[^<>|]+))(?:\|[^<>]*)?>/g;

/** Mentions in a text. */
export interface Mentions {
  readonly hasBot: boolean;
  readonly hasOthers: boolean;
  /** Whether its first word is a mention. */
  readonly isLeading: boolean;
}

/** Finds the mentions in the markup of a message. Pure. @param botId user ID of the bot */
export function mentionsOf(markup: unknown, botId: string): Mentions {
  const found = typeof markup === "string" ? [...markup.trimStart().matchAll(MENTION)] : [];
  return {
    hasBot: found.some(([, id]) => id === botId),
    hasOthers: found.some(([, id]) => id !== botId),
    isLeading: found[0]?.index === 0,
  };
}

/** Converts the markup of a message to text, without the mention of the bot. Returns an empty text for anything but a string. Pure. */
export function markupText(markup: unknown, botId: string): string {
  if (typeof markup !== "string") return "";
  const plain = markup.replace(REFERENCE, (_all, target: string, label: string | undefined) =>
    target === `@${botId}` ? "" : referenceText(target, label),
  );
  return plain.replaceAll("&lt;", "<").replaceAll("&gt;", ">").replaceAll("&amp;", "&").trim();
}

/** Returns a link as text, with its address. */
export function linkText(label: string, url: string): string {
  return label === "" || url === "" || label === url ? label || url : `${label} (${url})`;
}

/** Escapes a text for the places in which Slack reads markup, so that it notifies nobody. An invisible space breaks words such as `@here`. */
export function escaped(text: string): string {
  return text
    .replace(/@(?=here|channel|everyone)/gi, "@\u200b")
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;");
}

/** Returns a reference to a person, a channel, a group or an address as people see it. */
function referenceText(target: string, label: string | undefined): string {
  const name = label ?? target.slice(1);
  if (target.startsWith("@") || target.startsWith("#")) return `${target.slice(0, 1)}${name}`;
  if (target.startsWith("!")) return label ?? `@${name}`;
  return linkText(label ?? "", target);
}
