import { serveTasks } from "../threads/serve-tasks.ts";
import { contained } from "./contained.ts";
import type { MarkdownTasks } from "./markdown-pool.ts";

serveTasks<MarkdownTasks<string | null>>({ convert: contained });
