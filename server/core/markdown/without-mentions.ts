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
/** A keyword of GitHub, GitLab, Gitea or Linear, and the issue that it closes or reopens. */
const CLOSING =
  /\b((?:(?:clos|resolv|complet)(?:e[sd]?|ing)|fix(?:e[sd]|ing)?|(?:implement|reopen)(?:s|ed|ing)?)(?::\s{0,9}|\s{1,9})(?:issues? {1,9})?)([\w./-]{0,200}[#!]\d+|GH-\d+|https?:\/\/[\w.:/-]{1,300}\/(?:issues?|pulls?|work_items)\/[\w-]+)/gi;
/** A marker with which a CI service skips a commit. */
const SKIPPING = /\[(?:(?:skip|no)[ _-]\w{1,20}|\w{1,20}[ _-]skip)\]|\*\*\*NO_CI\*\*\*|\bskip-checks: ?true/gi;
/** Name of a package with a scope, or of a team. */
const PACKAGE = /(?<![\w/`@])`?(@(?!everyone|here|room)[\w-]{1,100}\/[\w.-]{0,100}\w)`?/;
/** Number of a match in a text, between characters that Unicode reserves for internal use. */
const NUMBERED = /\ufdd0(\d+)\ufdd1/g;

/** Returns a text that looks the same, and notifies nobody in any chat. Chats differ in what they take for code, so it changes code, too. Pure. */
export function withoutMentions(text: string): string {
  return text.replace(IN_PATH, "%40").replace(MENTION, `$&${BREAK}`);
}

/**
 * Returns the text for a commit message or a title, in a form that notifies nobody, closes no issue and skips no check. Commands change
 * visibly, so that a person who wants one can restore it. Pure.
 */
export function withoutCommands(text: string): string {
  const quiet = text.replace(CLOSING, "$1($2)").replace(SKIPPING, (marker) => `(${marker.replace(/[[\]*]/g, "").replace(":", "")})`);
  // People search the history for the names of packages, which an invisible space would defeat.
  const parts = quiet.split(PACKAGE).map((part, index) => (index % 2 === 0 ? withoutMentions(part) : `\`${part}\``));
  return parts.join("");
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
