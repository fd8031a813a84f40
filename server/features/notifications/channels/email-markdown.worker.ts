import type { MarkdownTasks } from "../../../core/markdown/markdown-pool.ts";
import { serveTasks } from "../../../core/threads/serve-tasks.ts";
import { markdownHtml } from "./email-markdown.ts";

serveTasks<MarkdownTasks<string>>({ convert: markdownHtml });
