import { parsedJson } from "../../../../core/util/json.ts";
import { type Fields, fieldsOf } from "../../../../core/util/objects.ts";
import { PATCHED_FILE } from "../../../../core/util/patched-file.ts";
import { type Diff, listIn, type ToolOutcome, type ToolPart, textIn } from "../conversations/conversation.ts";
import { relativePath } from "./agent-log.ts";

const EXIT_CODE = /^(?:Exit code:|Process exited with code) (-?\d+)$/m;
const FAILURE = /^(aborted|Script failed|apply_patch verification failed|failed |execution error|(exec command|patch) rejected)/;

/** Describes a call of one of Codex's tools. Pure. */
export function codexCall(name: string, input: unknown, folder: string): ToolPart {
  const call = { type: "tool", name, input } as const;
  const paths = patchOf(call, folder).map(({ path }) => path);
  if (paths.length > 0) return { ...call, ...editOf(paths) };
  const command = commandOf(input);
  if (command !== "") return { ...call, kind: "execute", title: command };
  const { path, query, url, task_name: task } = fieldsOf(input);
  const subject = relativePath(textIn(path ?? query ?? url ?? task ?? input), folder);
  const title = `${name} ${subject}`.trim();
  if (name === "view_image" && subject !== "") return { ...call, title, kind: "read", paths: [subject] };
  return { ...call, title, kind: name === "web_search" ? "fetch" : "other" };
}

/** Reads the output of a call. The exit code is in JSON, or in lines before the output. Pure. */
export function codexOutcome(call: ToolPart, text: string, folder: string): ToolOutcome {
  const { output, metadata } = fieldsOf(text.startsWith('{"output"') ? parsedJson(text) : null);
  const exitCode = fieldsOf(metadata)["exit_code"] ?? EXIT_CODE.exec(text.split("\nOutput:", 1)[0] ?? "")?.[1];
  const isError = exitCode === undefined ? FAILURE.test(text) : exitCode !== 0 && exitCode !== "0";
  return { text: typeof output === "string" ? output : text, isError, diffs: isError ? [] : patchOf(call, folder) };
}

/** Converts the event of a finished command. Pure. */
export function finishedCommand(event: Fields): ToolPart {
  const command = commandOf(event);
  const result = { text: textIn(event["aggregated_output"]), isError: hasFailed(event) };
  return { type: "tool", name: "exec_command", kind: "execute", title: command, input: { command }, result };
}

/** Converts the event of an applied patch. Pure. */
export function finishedPatch(event: Fields, folder: string): ToolPart {
  const diffs = Object.entries(fieldsOf(event["changes"])).map(([name, change]): Diff => {
    const { type, content, unified_diff: hunks, move_path: target } = fieldsOf(change);
    const path = relativePath(textIn(target) || name, folder);
    if (type === "add") return { path, oldText: null, newText: textIn(content) };
    return type === "delete" ? { path, oldText: textIn(content), newText: "" } : diffOf(path, textIn(hunks));
  });
  const isError = hasFailed(event);
  const result = { text: textIn(event["stdout"]) + textIn(event["stderr"]), isError, diffs: isError ? [] : diffs };
  return { type: "tool", name: "apply_patch", input: null, ...editOf(diffs.map(({ path }) => path)), result };
}

/** Whether a call is a script that only runs commands and applies patches, which have their own events. Pure. */
export function isWrapper({ name, input }: ToolPart): boolean {
  return name === "exec" && textIn(input).includes("tools.") && !/\btools\.(?!exec_command|apply_patch)/.test(textIn(input));
}

function hasFailed({ status, success, exit_code: exitCode }: Fields): boolean {
  return status === "failed" || status === "declined" || success === false || (exitCode ?? 0) !== 0;
}

function editOf(paths: readonly string[]): Pick<ToolPart, "kind" | "title" | "paths"> {
  return { kind: "edit", title: `Edit ${paths.join(", ")}`, paths };
}

/** Returns a command line without the shell that runs it. */
function commandOf(input: unknown): string {
  const { cmd, command = cmd } = fieldsOf(input);
  const words = listIn(command).map(textIn);
  return textIn(command) || (/^-(l?c|Command)$/.test(words[1] ?? "") && words.length === 3 ? words.slice(2) : words).join(" ");
}

/** Reads the patch of a call. Older versions run `apply_patch` as a command. */
function patchOf({ name, input }: ToolPart, folder: string): Diff[] {
  const text = name === "apply_patch" ? textIn(fieldsOf(input)["input"] ?? input) : commandOf(input);
  if (!text.includes("*** Begin Patch")) return [];
  const pieces = (text.split("\n*** End Patch", 1)[0] ?? "").split(PATCHED_FILE);
  const diffs: Diff[] = [];
  for (let at = 1; at < pieces.length; at += 3) {
    const [action, path = "", hunks = ""] = pieces.slice(at, at + 3);
    diffs.push({ ...diffOf(relativePath(path, folder), hunks), ...(action === "Add File" && { oldText: null }) });
  }
  return diffs;
}

function diffOf(path: string, hunks: string): Diff {
  const lines = hunks.split("\n");
  const side = (sign: string) => lines.map((line) => (line[0] === sign || line[0] === " " ? `${line.slice(1)}\n` : "")).join("");
  return { path, oldText: side("-"), newText: side("+") };
}
