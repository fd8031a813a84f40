import type { ChangedFile, ChangeTotals, FileDiff } from "#sdk";
import { columns } from "../../../packages/strings/columns.ts";
import { counted } from "../../shared/counted.ts";
import { reviewable } from "../output.ts";
import { marked, type Style } from "../style.ts";

const PERSONAL = { included: "yours", edited: "yours, edited in the session", settings: "local settings" };

/** Quotes a path that has control characters. */
export function formatPath(path: string): string {
  return marked(/\p{Cc}/u.test(path) ? JSON.stringify(path) : path);
}

/** Names some files in a sentence. Pure. */
export function formatPaths(paths: readonly string[]): string {
  return paths.map(formatPath).join(", ");
}

/** Formats changed files as a table. Pure. */
export function formatChangedFiles(files: readonly ChangedFile[]): string {
  const rowOf = (file: ChangedFile) => {
    const { change, path, oldPath, additions, deletions, binary, mode, oldMode, uncommitted, hook, personal, generated } = file;
    const kind = oldMode === undefined ? mode !== "file" && mode : `${oldMode} to ${mode}`;
    const notes = [kind, generated && "generated", uncommitted && "uncommitted", hook && "hook", personal && PERSONAL[personal]].filter(
      Boolean,
    );
    const name = oldPath === undefined ? formatPath(path) : `${formatPath(oldPath)} -> ${formatPath(path)}`;
    return [change, binary ? "binary" : `+${additions} -${deletions}`, notes.length === 0 ? name : `${name} (${notes.join(", ")})`];
  };
  return columns(files.map(rowOf));
}

export function formatTotals({ files, additions, deletions }: ChangeTotals): string {
  return `${counted(files, "file")}, +${additions} -${deletions}`;
}

/** Formats the difference of a file as a unified diff for standard output. */
export function formatDiff(
  { path, oldPath = path, change, mode, oldMode, hunks, binary, tooLarge, assumedEncoding }: ChangedFile & FileDiff,
  style: Style,
): string {
  const styled = (line: string) => (/^[+-]/.test(line) ? style(line.startsWith("+") ? "green" : "red", line) : line);
  return [
    ...(oldMode === undefined ? [] : [`${formatPath(path)}: ${oldMode} to ${mode}`]),
    ...(assumedEncoding === undefined ? [] : [`${formatPath(path)}: lines that are not UTF-8 are shown as ${assumedEncoding}`]),
    style("bold", `--- ${change === "created" ? "/dev/null" : formatPath(`a/${oldPath}`)}`),
    style("bold", `+++ ${change === "deleted" ? "/dev/null" : formatPath(`b/${path}`)}`),
    ...(binary || tooLarge ? [`The file is ${binary ? "binary" : "too large to show"}.`] : []),
    ...hunks.flatMap(({ oldStart, oldLines, newStart, newLines, lines }) => [
      style("cyan", `@@ -${oldStart},${oldLines} +${newStart},${newLines} @@`),
      ...lines.map((line) => styled(reviewable(line))),
    ]),
  ].join("\n");
}
