import { serveTasks } from "../threads/serve-tasks.ts";
import type { MarkdownTasks } from "./markdown-pool.ts";
import { codeIn } from "./tokens.ts";

serveTasks<MarkdownTasks<string>>({ convert: codeIn });
