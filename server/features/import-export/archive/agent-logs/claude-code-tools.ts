import type { ToolKind } from "../../../../../generated/gateway/types.ts";
import { type Diff, listIn, recordIn, type ToolPart, textIn } from "../conversations/conversation.ts";
import { type Fields, relativePath } from "./agent-log.ts";

const TOOLS_BY_KIND: readonly (readonly [ToolKind, readonly string[]])[] = [
  ["execute", ["Bash", "PowerShell"]],
  ["read", ["Read", "NotebookRead"]],
  ["edit", ["Write", "Edit", "MultiEdit", "NotebookEdit"]],
  ["search", ["Glob", "Grep", "LS"]],
  ["fetch", ["WebFetch", "WebSearch"]],
  ["think", ["Task", "Agent", "TodoWrite"]],
  ["switch_mode", ["EnterPlanMode", "ExitPlanMode"]],
];

/** Describes a call of one of Claude Code's tools. Pure. */
export function claudeCodeCall(name: string, input: Fields, folder: string): ToolPart {
  const kind = TOOLS_BY_KIND.find(([, names]) => names.includes(name))?.[0] ?? "other";
  const path = relativePath(textIn(input["file_path"] ?? input["notebook_path"]), folder);
  const subject = path || textIn(input["pattern"] ?? input["url"] ?? input["query"] ?? input["description"] ?? input["skill"]);
  const title = (kind === "execute" && textIn(input["command"])) || `${name} ${subject}`.trim();
  return { type: "tool", name, input, kind, title, paths: path === "" ? [] : [path] };
}

/** Returns the changes of a call that has succeeded. Pure. @param details the field `toolUseResult` of its result */
export function claudeCodeDiffs({ name, input, paths: [path] = [] }: ToolPart, details: Fields): Diff[] {
  const fields = recordIn(input);
  if (path === undefined) return [];
  if (name === "Write") return [{ path, oldText: textIn(details["originalFile"]) || null, newText: textIn(fields["content"]) }];
  const edits = name === "Edit" ? [fields] : listIn(fields["edits"]).map(recordIn);
  return edits.map((edit) => ({ path, oldText: textIn(edit["old_string"]), newText: textIn(edit["new_string"]) }));
}
