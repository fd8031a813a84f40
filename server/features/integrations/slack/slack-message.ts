import type { PostContext } from "../conversations/channel.ts";
import type { Post, RequestPost } from "../conversations/post.ts";
import { preformatted, quoted, type RichElement, richText } from "./rich-text.ts";
import { CHOICE } from "./slack-events.ts";

/** Text without any formatting. */
interface PlainText {
  readonly type: "plain_text";
  readonly text: string;
  readonly emoji: false;
}

interface Button {
  readonly type: "button";
  readonly action_id: string;
  readonly text: PlainText;
  readonly value?: string;
  readonly url?: string;
  readonly style?: "primary" | "danger";
}

type Block =
  | { readonly type: "rich_text"; readonly elements: readonly RichElement[] }
  | { readonly type: "section"; readonly text: PlainText }
  | { readonly type: "context"; readonly elements: readonly PlainText[] }
  | { readonly type: "actions"; readonly elements: readonly Button[] };

/** Message as `chat.postMessage` takes it. */
export interface SlackMessage {
  /** Text of notifications, in which `&`, `<` and `>` have to be escaped. */
  readonly text: string;
  readonly blocks: readonly Block[];
}

/** Maximum lengths that Slack accepts. */
const BUTTON_TEXT = 75;
const SECTION_TEXT = 3000;
const BUTTONS = 24;
const NOTIFICATION = 200;

/** Presents a post as messages. Pure. */
export function slackMessages(post: Post, { author, url }: PostContext): SlackMessage[] {
  switch (post.kind) {
    case "answer": {
      const parts = richText(post.markdown).map((elements) => message(post.markdown, [{ type: "rich_text", elements }]));
      const working = post.activity === null ? "Working …" : `Working: ${post.activity}`;
      return parts.length > 0 ? parts : [message(working, [context(working), ...open(url)])];
    }
    case "prompt": {
      const from = `${author ?? "Somebody"} wrote in Diminuendo:`;
      return quoted(post.text || " ").map((elements, index) =>
        message(`${from} ${post.text}`, [...(index === 0 ? [context(from)] : []), { type: "rich_text", elements }]),
      );
    }
    case "note":
      return [message(post.text, [section(post.text)])];
    case "request":
      return [requestMessage(post, author, url)];
  }
}

/** The buttons that allow something are there only if everything that they allow is there, too. */
function requestMessage({ requestId, title, details, choices, isTyped, outcome }: RequestPost, author: string | null, url: string | null) {
  const parts = details === "" ? [] : preformatted(details);
  const isWhole = parts.length <= 1 && title.length <= SECTION_TEXT;
  const shown: Block[] = [section(title), ...parts.slice(0, 1).map((elements): Block => ({ type: "rich_text", elements }))];
  if (outcome !== null) return message(title, [...shown, context(author === null ? outcome.text : `${outcome.text} · ${author}`)]);
  const hint = isWhole
    ? isTyped
      ? "Answer in this thread."
      : ""
    : "This is only the beginning. Open the session to see all of it and to allow it.";
  const buttons = choices.flatMap(({ label, effect }, index): Button[] => {
    if (effect === "allow" && !isWhole) return [];
    const style = effect === "allow" ? "primary" : effect === "reject" ? "danger" : undefined;
    const value = JSON.stringify([requestId, index]);
    return [
      { type: "button", action_id: `${CHOICE}${index}`, text: plain(label, BUTTON_TEXT), value, ...(style === undefined ? {} : { style }) },
    ];
  });
  const actions: Block = { type: "actions", elements: [...buttons.slice(0, BUTTONS), ...openButton(url)] };
  return message(title, [...shown, ...(hint === "" ? [] : [context(hint)]), ...(actions.elements.length === 0 ? [] : [actions])]);
}

function message(text: string, blocks: readonly Block[]): SlackMessage {
  return { text: escaped(shortened(text, NOTIFICATION)), blocks };
}

function section(text: string): Block {
  return { type: "section", text: plain(text, SECTION_TEXT) };
}

function context(text: string): Block {
  return { type: "context", elements: [plain(text, SECTION_TEXT)] };
}

function open(url: string | null): Block[] {
  return url === null ? [] : [{ type: "actions", elements: openButton(url) }];
}

function openButton(url: string | null): Button[] {
  return url === null ? [] : [{ type: "button", action_id: "open", text: plain("Open session", BUTTON_TEXT), url }];
}

function plain(text: string, length: number): PlainText {
  return { type: "plain_text", text: shortened(text, length) || " ", emoji: false };
}

function shortened(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length - 2).replace(/[\ud800-\udbff]$/, "")} …`;
}

/** Escapes a text for the places in which Slack reads markup, so that it notifies nobody. */
export function escaped(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}
