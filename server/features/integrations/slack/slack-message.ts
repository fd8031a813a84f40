import { MarkdownPool } from "../../../core/markdown/markdown-pool.ts";
import { shortened } from "../../../core/util/text.ts";
import type { PostContext } from "../conversations/channel.ts";
import type { AnswerPost, Post, RequestPost } from "../conversations/post.ts";
import { preformatted, quoted, type RichElement } from "./rich-text.ts";
import { CHOICE, STOP } from "./slack-events.ts";
import { escaped } from "./slack-markup.ts";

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

/** Part of a message. None of these kinds has markup, so none mentions anybody. */
export type Block =
  | { readonly type: "rich_text"; readonly elements: readonly RichElement[] }
  | { readonly type: "section"; readonly text: PlainText }
  | { readonly type: "context"; readonly elements: readonly PlainText[] }
  | { readonly type: "actions"; readonly elements: readonly Button[] };

/** Message as `chat.postMessage` takes it. */
export interface SlackMessage {
  /** Text of notifications, in which `&`, `<` and `>` have to be escaped. */
  readonly text: string;
  readonly blocks: readonly Block[];
  /** Escaped text that is sent alone if Slack rejects the blocks. Only plain messages have it. */
  readonly withoutBlocks?: string;
}

/** Maximum length of the text of a section. */
export const SECTION_TEXT = 3000;
/** Other maximum lengths that Slack accepts. */
const BUTTON_TEXT = 75;
const BUTTONS = 24;
const NOTIFICATION = 200;

const RICH_TEXT = new MarkdownPool<RichElement[][]>(new URL("./rich-text.worker.ts", import.meta.url));

/** Presents a post as messages. */
export async function slackMessages(tenantId: string, post: Post, { author, url }: PostContext): Promise<SlackMessage[]> {
  switch (post.kind) {
    case "answer":
      return answerMessages(post, post.markdown === "" ? [] : await RICH_TEXT.convert(tenantId, post.markdown), url);
    case "prompt": {
      const from = post.writtenBy === "gateway" ? "Diminuendo wrote:" : `${author ?? "Somebody"} wrote in Diminuendo:`;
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

/** While the turn runs, the last message has a button that stops it. */
function answerMessages(
  { markdown, isComplete, activity, runningTurn }: AnswerPost,
  formatted: RichElement[][] | null,
  url: string | null,
): SlackMessage[] {
  const stop: Button[] =
    runningTurn === undefined ? [] : [{ type: "button", action_id: STOP, text: plain("Stop", BUTTON_TEXT), value: runningTurn }];
  // Some Markdown shows nothing, such as the definition of a link.
  const parts = formatted === null || (formatted.length === 0 && isComplete) ? preformatted(markdown) : formatted;
  if (parts.length === 0) {
    const working = activity === null ? "Working …" : `Working: ${activity}`;
    return [message(working, [context(working), ...actions([...stop, ...openButton(url)])])];
  }
  return parts.map((elements, index) =>
    message(markdown.trim(), [{ type: "rich_text", elements }, ...actions(index === parts.length - 1 ? stop : [])]),
  );
}

/** The buttons that allow something are there only if everything that they allow is there, too. */
function requestMessage(post: RequestPost, author: string | null, url: string | null) {
  const { requestId, title, details, lists = [], hint, choices, isTyped, outcome } = post;
  const parts = details === "" ? [] : preformatted(details);
  const isWhole = parts.length <= 1 && title.length <= SECTION_TEXT;
  const shown: Block[] = [section(title), ...parts.slice(0, 1).map((elements): Block => ({ type: "rich_text", elements }))];
  if (outcome !== null) {
    const ending = context(author === null ? outcome.text : `${outcome.text} · ${author}`);
    return message(title, [...shown, ...(isWhole ? [] : [context("This is only the beginning.")]), ending]);
  }
  const buttons = choices.flatMap(({ label, effect }, index): Button[] => {
    if (effect === "allow" && !isWhole) return [];
    const style = effect === "allow" ? "primary" : effect === "reject" ? "danger" : undefined;
    const value = JSON.stringify([requestId, index]);
    return [
      { type: "button", action_id: `${CHOICE}${index}`, text: plain(label, BUTTON_TEXT), value, ...(style === undefined ? {} : { style }) },
    ];
  });
  const hints = [
    ...(isWhole ? [] : ["This is only the beginning. Open the session to see all of it and to allow it."]),
    ...(hint !== undefined ? [`Answer in this thread. ${hint}`] : isWhole && isTyped ? ["Answer in this thread."] : []),
    ...(buttons.length > BUTTONS ? [`These are ${BUTTONS} of ${buttons.length} choices. Open the session to see all of them.`] : []),
  ];
  return message(title, [
    ...shown,
    ...lists.map((lines) => section(lines.join("\n"))),
    ...hints.map(context),
    ...actions([...buttons.slice(0, BUTTONS), ...openButton(url)]),
  ]);
}

function message(text: string, blocks: readonly Block[]): SlackMessage {
  return { text: escaped(shortened(text, NOTIFICATION)), blocks };
}

/** Returns a block that shows a text as it is. */
export function section(text: string): Block {
  return { type: "section", text: plain(text, SECTION_TEXT) };
}

function context(text: string): Block {
  return { type: "context", elements: [plain(text, SECTION_TEXT)] };
}

function actions(elements: readonly Button[]): Block[] {
  return elements.length === 0 ? [] : [{ type: "actions", elements }];
}

function openButton(url: string | null): Button[] {
  return url === null ? [] : [{ type: "button", action_id: "open", text: plain("Open session", BUTTON_TEXT), url }];
}

function plain(text: string, length: number): PlainText {
  return { type: "plain_text", text: shortened(text, length) || " ", emoji: false };
}
