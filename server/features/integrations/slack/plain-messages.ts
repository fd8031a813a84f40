import type { RichElement } from "./rich-text.ts";
import { CHOICE } from "./slack-events.ts";
import { escaped, linkText } from "./slack-markup.ts";
import { type Block, SECTION_TEXT, type SlackMessage, section } from "./slack-message.ts";

/** Maximum size of the escaped text of a message, in bytes. Slack rejects edits with more than 4,000, and the rest is room for a hint. */
const TEXT_BYTES = 3400;

/**
 * Presents a message whose blocks Slack has rejected as plain text, in as many messages as that takes. The last one keeps the buttons. Pure.
 *
 * @param count minimum number of messages
 */
export function plainMessages({ blocks }: SlackMessage, count: number): SlackMessage[] {
  const texts = divided(blocks.map(blockText).join("\n").trim());
  while (texts.length < Math.max(count, 1)) texts.push("…");
  const actions = blocks.filter(({ type }) => type === "actions");
  return texts.map((text, index) => {
    const own = index === texts.length - 1 ? actions : [];
    return { text: escaped(text), blocks: [section(text), ...own], withoutBlocks: escaped([text, ...own.flatMap(hintOf)].join("\n\n")) };
  });
}

/** Returns the text that replaces buttons that answer a request. */
function hintOf(block: Block): string[] {
  if (block.type !== "actions" || block.elements.every(({ action_id: id }) => !id.startsWith(CHOICE))) return [];
  const url = block.elements.find((button) => button.url !== undefined)?.url;
  return [url === undefined ? "Open the session in Diminuendo to answer." : `Open the session to answer: ${url}`];
}

function blockText(block: Block): string {
  switch (block.type) {
    case "rich_text":
      return block.elements.map(elementText).join("");
    case "section":
      return block.text.text;
    case "context":
      return block.elements.map(({ text }) => text).join(" ");
    case "actions":
      return "";
  }
}

function elementText(element: RichElement): string {
  if (element.type === "rich_text_list") {
    const { style, indent, offset = 0, elements } = element;
    const mark = (index: number) => (style === "bullet" ? "•" : `${offset + index + 1}.`);
    return elements.map((item, index) => `${"    ".repeat(indent)}${mark(index)} ${elementText(item)}\n`).join("");
  }
  const text = element.elements.map((part) => (part.type === "link" ? linkText(part.text, part.url) : part.text)).join("");
  return element.type === "rich_text_section" ? text : `${text}\n`;
}

/** Divides a text at the ends of lines or words, if it has any. */
function divided(text: string): string[] {
  const parts: string[] = [];
  for (let rest = text; rest !== "";) {
    const fitting = rest.slice(0, fittingLength(rest));
    const gap = [fitting.lastIndexOf("\n"), fitting.lastIndexOf(" ")].find((index) => index > fitting.length / 2);
    const end = fitting === rest || gap === undefined ? fitting.length : gap + 1;
    parts.push(rest.slice(0, end));
    rest = rest.slice(end);
  }
  return parts.filter((part) => part.trim() !== "");
}

/** Returns the length of the first part of a text that fits into a message. */
function fittingLength(text: string): number {
  let length = 0;
  let bytes = 0;
  for (const character of text) {
    // An at sign may get an invisible space.
    bytes += character === "@" ? 4 : Buffer.byteLength(escaped(character));
    if (bytes > TEXT_BYTES || length + character.length > SECTION_TEXT) break;
    length += character.length;
  }
  return length;
}
