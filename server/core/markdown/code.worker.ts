import { Marked } from "marked";
import { serveTasks } from "../threads/serve-tasks.ts";
import type { MarkdownTasks } from "./markdown-pool.ts";

/** Returns the blocks and spans of code in Markdown. */
function codeIn(markdown: string): string {
  const found: string[] = [];
  const marked = new Marked();
  marked.walkTokens(marked.lexer(markdown), ({ type, raw }) => {
    if (type === "code" || type === "codespan") found.push(raw);
  });
  return found.join("\n");
}

serveTasks<MarkdownTasks<string>>({ convert: codeIn });
