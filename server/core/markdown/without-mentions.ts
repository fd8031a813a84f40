import { MarkdownPool } from "./markdown-pool.ts";

const CODE = new MarkdownPool<string>(new URL("./code.worker.ts", import.meta.url));

/** Invisible, and ends a word in every chat. */
const BREAK = "\u200b";

/** Start of a mention. After a match, `BREAK` keeps it from being one. */
const MENTION = new RegExp(
  [
    // Mattermost, Rocket.Chat, Zulip, Matrix and Linear. Within a word, as in an email address, it is none.
    /(?<![a-z0-9])@(?=[^\s\u200b])/,
    // Discord and Matrix find these within a word, too.
    /@(?=everyone|here|room)/,
    // Markdown makes an at sign of these.
    /&(?:#0*64|#x0*40|commat);/,
    // Slack, Google Chat, Teams and Linear.
    /<(?=!|@|users\/|(?:at|user|chat-user)\b)/,
    // Linear takes the address of a profile for a mention.
    /linear\.app\/[^\s/]{1,100}\/(?=profiles\/)/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "gi",
);
/** At sign that begins a part of a URL's path, as in the address of a package. */
const IN_PATH = /@(?<=https?:\/\/[\w./-]{1,200}\/@)/gi;
/** Number of a match in a text, between characters that Unicode reserves for internal use. */
const NUMBERED = /\ufdd0(\d+)\ufdd1/g;

/** Returns a text that looks the same, and notifies nobody in any chat. Chats differ in what they take for code, so it changes code, too. Pure. */
export function withoutMentions(text: string): string {
  return text.replace(IN_PATH, "%40").replace(MENTION, `$&${BREAK}`);
}

/** Like `withoutMentions` for a service that reads CommonMark. Code stays as it is, so that people can copy it. */
export async function markdownWithoutMentions(tenantId: string, markdown: string): Promise<string> {
  let count = 0;
  const numbered = markdown.replace(/[\ufdd0\ufdd1]/g, "\ufffd").replace(MENTION, (start) => `${start}\ufdd0${count++}\ufdd1`);
  if (count === 0) return markdown;
  const code = (await CODE.convert(tenantId, numbered)) ?? "";
  const inCode = new Set(Array.from(code.matchAll(NUMBERED), ([, number]) => number));
  return numbered
    .replace(NUMBERED, (_mark, number: string) => (inCode.has(number) ? "" : BREAK))
    .replace(new RegExp(`${IN_PATH.source}${BREAK}`, "gi"), "%40");
}
