import { LIMITS } from "../../../generated/gateway/limits.ts";
import { statWorkspaceEntry, writeWorkspaceFile } from "./workspace.ts";
import { openInside } from "./workspace-path.ts";

const EXCLUDE = ".git/info/exclude";
const BEGIN = "# Skills that Diminuendo has placed here";
const END = "# End of the skills";

/** Hides the folders of skills from git. Replaces the list of an earlier call. No-op if the workspace is not a repository. */
export function excludeSkills(workspace: string, folders: readonly string[]): Promise<void> {
  return changeExclusions(workspace, (text) => {
    const lines = text.split("\n");
    const begin = lines.indexOf(BEGIN);
    const end = lines.indexOf(END, begin);
    const rest = (begin < 0 || end < 0 ? lines : [...lines.slice(0, begin), ...lines.slice(end + 1)]).join("\n");
    return folders.length === 0 ? rest : withLines(rest, [BEGIN, ...folders.map((folder) => `${exactPattern(folder)}/`), END]);
  });
}

/** Hides files that the gateway has placed from git. No-op if the workspace is not a repository. */
export function excludeFiles(workspace: string, paths: readonly string[]): Promise<void> {
  return changeExclusions(workspace, (text) => {
    const present = new Set(text.split("\n"));
    const added = paths.map(exactPattern).filter((pattern) => !present.has(pattern));
    return added.length === 0 ? text : withLines(text, added);
  });
}

/** Adds the rules of some files, with lower precedence than the present ones. No-op if the workspace is not a repository. */
export function prependExclusions(workspace: string, files: readonly Buffer[]): Promise<void> {
  const lines = files.flatMap((file) =>
    file
      .toString("latin1")
      .replace(/^\xef\xbb\xbf/, "")
      .split(/\r?\n/),
  );
  const rules = lines.filter((line) => line !== "" && !line.startsWith("#"));
  return changeExclusions(workspace, (text) => (rules.length === 0 ? text : withLines("", rules) + text));
}

/** @param change receives and returns one character for each byte, which keeps other lines in any encoding */
async function changeExclusions(workspace: string, change: (text: string) => string): Promise<void> {
  if (!(await statWorkspaceEntry(workspace, ".git"))?.isDirectory()) return;
  const file = await openInside(workspace, EXCLUDE);
  if (file !== null && file.size > LIMITS.fileBytes) return file.close();
  const text = (await file?.read(LIMITS.fileBytes))?.toString("latin1") ?? "";
  const changed = change(text);
  if (changed !== text) await writeWorkspaceFile(workspace, EXCLUDE, Buffer.from(changed, "latin1"));
}

/** Returns the pattern that matches one path, as bytes. A pattern cannot contain a line break, so it has a wildcard there. Pure. */
export function exactPattern(path: string): string {
  const pattern = `/${path.replace(/[\\*?[\] ]/g, "\\$&").replace(/[\r\n]/g, "?")}`;
  return Buffer.from(pattern).toString("latin1");
}

function withLines(text: string, lines: readonly string[]): string {
  return `${text}${text === "" || text.endsWith("\n") ? "" : "\n"}${lines.join("\n")}\n`;
}
