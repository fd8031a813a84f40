import { markdownWithoutMentions } from "../../../core/markdown/without-mentions.ts";
import { fenced } from "../../../core/util/fenced.ts";
import type { PostContext } from "../conversations/channel.ts";
import type { Post } from "../conversations/post.ts";

/** Maximum length of a comment in characters. A longer answer continues in further comments. */
const MAX_COMMENT_LENGTH = 20_000;

/** Presents a post as comments in Markdown that mention nobody. */
export async function toComments(tenantId: string, post: Post, context: PostContext): Promise<string[]> {
  const comments: string[] = [];
  // Each by itself: code that was divided is no code in the next comment.
  for (const text of commentTexts(post, context)) comments.push(await markdownWithoutMentions(tenantId, text));
  return comments;
}

function commentTexts(post: Post, { author, url }: PostContext): string[] {
  const session = url === null ? "the session in Diminuendo" : `[the session](${url})`;
  switch (post.kind) {
    case "answer":
      return splitComment(post.markdown);
    case "note":
      return [post.text];
    case "prompt":
      return splitComment(`${author ?? "Somebody"} wrote in Diminuendo:\n\n${fenced(post.text)}`);
    case "request": {
      const { title, details, choices, isTyped, outcome } = post;
      const labels = choices.filter(({ answer }) => !answer.dismissed).map(({ label }) => `**${escapedMarkdown(label)}**`);
      const isQuestion = choices.every(({ effect }) => effect === "none");
      const hint = isTyped ? "Answer with a comment." : `Answer with a comment: ${labels.join(", ")}.`;
      const open = isQuestion && (isTyped || labels.length > 0) ? hint : `Open ${session} to answer.`;
      const ended = outcome === null ? open : `${escapedMarkdown(outcome.text)}${author === null ? "" : ` (${escapedMarkdown(author)})`}`;
      return [[escapedMarkdown(title), ...(details === "" ? [] : [fenced(details.slice(0, MAX_COMMENT_LENGTH))]), ended].join("\n\n")];
    }
  }
}

/** Escapes a text for Markdown. */
function escapedMarkdown(text: string): string {
  return text.replace(/[\\`*_{}[\]<>#|~]/g, "\\$&");
}

function splitComment(text: string): string[] {
  const parts: string[] = [];
  let rest = text;
  while (rest.length > MAX_COMMENT_LENGTH) {
    const line = rest.lastIndexOf("\n\n", MAX_COMMENT_LENGTH);
    const end = line > MAX_COMMENT_LENGTH / 2 ? line : MAX_COMMENT_LENGTH;
    parts.push(rest.slice(0, end));
    rest = rest.slice(end).trimStart();
  }
  return [...parts, rest];
}
