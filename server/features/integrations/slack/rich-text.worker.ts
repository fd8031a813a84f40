import type { MarkdownTasks } from "../../../core/markdown/markdown-pool.ts";
import { serveTasks } from "../../../core/threads/serve-tasks.ts";
import { type RichElement, richText } from "./rich-text.ts";

serveTasks<MarkdownTasks<RichElement[][]>>({ convert: richText });
