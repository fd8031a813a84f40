import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { markdownWithoutMentions, withoutCommands, withoutMentions } from "../../../core/markdown/without-mentions.ts";
import { shortened } from "../../../core/util/text.ts";
import { type Poster, postMarker } from "./stored-post.ts";

/** Precedes the answer, whose cut may leave a block of code, a comment or a folded section open. */
const SHORTENED = "*Shortened: the answer exceeds GitHub's limit. Its session has all of it.*\n\n";

/** Returns an answer as it is posted: with its marker, without mentions, and within GitHub's limit. */
export async function postBody(tenantId: string, answer: string, poster: Poster): Promise<string> {
  const start = `${postMarker(poster)}\n\n`;
  const room = SCALARS.GithubText.maxLength - start.length;
  const whole = answer.length <= room ? await markdownWithoutMentions(tenantId, answer) : answer;
  if (whole.length <= room) return start + whole;
  // Cutting can turn code into a mention, so it comes first, and leaves room for changing all of them.
  const max = room - SHORTENED.length;
  const added = Math.max(0, withoutMentions(answer.slice(0, max)).length - max);
  return start + SHORTENED + (await markdownWithoutMentions(tenantId, shortened(answer, max - added)));
}

/** Splits an answer into the title of a pull request, without mentions or commands, and the rest. Pure. */
export function splitTitle(answer: string): { title: string; rest: string } {
  const [first = "", ...others] = answer.trim().split("\n");
  const plain = first.trim().replace(/^#+\s+/, "");
  const line = withoutCommands(plain.replace(/^\*\*(.+)\*\*$/, "$1").replace(/\p{Cc}/gu, " "));
  const title = shortened(line, SCALARS.GithubTitle.maxLength);
  return { title, rest: title === line ? others.join("\n").trim() : answer };
}
