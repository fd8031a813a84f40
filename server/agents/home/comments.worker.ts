import { blankComments } from "../../../packages/text-files/json-with-comments.ts";
import { serveTasks } from "../../core/threads/serve-tasks.ts";

export interface CommentTasks {
  blankComments: { request: string; result: string };
}

serveTasks<CommentTasks>({ blankComments });
