import { z } from "zod";
import type { ToolContent } from "../../../../generated/gateway/types.ts";
import { IgnoredFolders } from "../../../files/workspace/ignored-folders.ts";
import { listFolder } from "../../../files/workspace/workspace.ts";
import type { HiddenValues } from "./hidden-values.ts";
import { documentNotes, excerptOf, withNote } from "./result-text.ts";
import { type EditResult, lineEndOf, textChange, withLineEnds } from "./text-edit.ts";
import { describeTool, type NeededPermission, parseInput, type Tool, type ToolAction, ToolFailure, type ToolRun } from "./tool.ts";
import type { TextDocument, WorkspaceFiles } from "./workspace-files.ts";

const MAX_ENTRIES = 1_000;
const MAX_DEPTH = 10;

const PATH = z.string().min(1).max(4096);
const FILE = PATH.describe("Path of the file, relative to the workspace.");

const ListInput = z.object({
  path: PATH.optional().describe("Path of the folder, relative to the workspace. Default: the workspace."),
  depth: z.int().min(1).max(MAX_DEPTH).optional().describe("Number of levels to list. Default: 2."),
});
const ReadInput = z.object({
  path: FILE,
  line: z.int().min(1).optional().describe("First line to read, starting at 1."),
  limit: z.int().min(1).optional().describe("Maximum number of lines."),
});
const WriteInput = z.object({ path: FILE, content: z.string().describe("The complete new content.") });
const EditInput = z.object({
  path: FILE,
  old_text: z.string().min(1).describe("Text to replace, exactly as it stands in the file. It must occur once only."),
  new_text: z.string().describe("Text to put in its place."),
});

/** One permission covers all changes of files, because a session is about changing them. */
const CHANGES_FILES: NeededPermission = { group: "files", subject: "", sessionLabel: "Allow all edits in this session" };

/** Returns the tools that list, read and change the files of a workspace. */
export function fileTools(files: WorkspaceFiles, hidden: HiddenValues): Tool[] {
  return [listFiles(files), readFile(files), writeFile(files, hidden), editFile(files, hidden)];
}

function listFiles(files: WorkspaceFiles): Tool {
  return {
    description: describeTool(
      "list_files",
      "Lists the files and folders of the workspace with their sizes. Does not look into folders that git ignores.",
      ListInput,
    ),
    kind: "read",
    title: "List files",
    async prepare(input, { resultUnits }): Promise<ToolAction> {
      const { path = ".", depth = 2 } = parseInput(ListInput, input);
      const folder = files.locate(path);
      return {
        title: folder === "" ? "List the workspace" : `List ${folder}`,
        ...(folder === "" ? {} : { locations: [{ path: folder }] }),
        permission: null,
        async run() {
          const ignored = new IgnoredFolders(files.root, []);
          const entries = await listFolder(files.root, folder, depth, MAX_ENTRIES + 1, async (inner) => !(await ignored.has(inner)));
          const lines = entries
            .slice(0, MAX_ENTRIES)
            .map((entry) => (entry.type === "directory" ? `${entry.path}/` : `${entry.path} (${entry.size} bytes)`));
          if (lines.length === 0) return { text: "The folder is empty." };
          const { text, note } = excerptOf(lines.join("\n"), 1, Number.POSITIVE_INFINITY, resultUnits);
          const isCut = note !== "" || entries.length > MAX_ENTRIES;
          return { text: withNote(text, isCut ? "There are more files. List a single folder, or fewer levels." : "") };
        },
      };
    },
  };
}

function readFile(files: WorkspaceFiles): Tool {
  return {
    description: describeTool(
      "read_file",
      "Reads a text file of the workspace, or some of its lines. Also reads the text of PDF, docx and xlsx files.",
      ReadInput,
    ),
    kind: "read",
    title: "Read a file",
    async prepare(input, { signal, resultUnits }): Promise<ToolAction> {
      const { path: given, line = 1, limit = Number.POSITIVE_INFINITY } = parseInput(ReadInput, input);
      const path = files.locate(given);
      return {
        title: `Read ${path}`,
        locations: [{ path, ...(line === 1 ? {} : { line }) }],
        permission: null,
        async run() {
          const extracted = existing(await files.extract(path, signal), path);
          const notes = documentNotes(extracted);
          if (extracted.text === "" && notes !== "") throw new ToolFailure(`${path} has no readable text. ${notes}`);
          if (extracted.text === "") return { text: "The file is empty." };
          const excerpt = excerptOf(extracted.text, line, limit, resultUnits);
          return { text: withNote(excerpt.text, `${excerpt.note} ${notes}`.trim()) };
        },
      };
    },
  };
}

function writeFile(files: WorkspaceFiles, hidden: HiddenValues): Tool {
  return {
    description: describeTool(
      "write_file",
      "Creates a file of the workspace with its folders, or replaces its whole content. To change a part of a file, use edit_file.",
      WriteInput,
    ),
    kind: "edit",
    title: "Write a file",
    async prepare(input, run): Promise<ToolAction> {
      const { path: given, content } = parseInput(WriteInput, input);
      const path = files.locate(hidden.checked(given));
      const former = await files.read(path, run.signal);
      const whole = hidden.written(former?.text ?? "", content);
      const text = former?.text.includes("\n") ? withLineEnds(whole, lineEndOf(former.text)) : whole;
      const done = withNote("The file was written.", hidden.noteOn(content, whole));
      return changing({ files, path, former, text, title: former === null ? `Create ${path}` : `Write ${path}`, done }, run);
    },
  };
}

function editFile(files: WorkspaceFiles, hidden: HiddenValues): Tool {
  return {
    description: describeTool(
      "edit_file",
      "Replaces a text in a file of the workspace. The text must occur exactly once: add the lines around it if it does not.",
      EditInput,
    ),
    kind: "edit",
    title: "Edit a file",
    async prepare(input, run): Promise<ToolAction> {
      const { path: given, old_text: oldText, new_text: newText } = parseInput(EditInput, input);
      const path = files.locate(given);
      if (oldText === newText) throw new ToolFailure("old_text and new_text are equal, so nothing would change.");
      const former = existing(await files.read(path, run.signal), path);
      const edit = hidden.edited(former.text, oldText, newText);
      if (edit.kind !== "edited") throw new ToolFailure(explainEdit(path, edit));
      const done = withNote("The file was changed.", hidden.noteOn(newText, edit.text));
      return changing({ files, path, former, text: edit.text, line: edit.line, title: `Edit ${path}`, done }, run);
    },
  };
}

interface FileChange {
  readonly files: WorkspaceFiles;
  readonly path: string;
  readonly former: TextDocument | null;
  readonly text: string;
  readonly line?: number;
  readonly title: string;
  /** Result for the model. */
  readonly done: string;
}

function changing({ files, path, former, text, line, title, done }: FileChange, run: ToolRun): ToolAction {
  const preview: ToolContent[] = [{ type: "diff", path, ...textChange(former?.text ?? null, text) }];
  return {
    title,
    locations: [{ path, ...(line === undefined ? {} : { line }) }],
    permission: CHANGES_FILES,
    preview,
    async run() {
      // Somebody may have changed the file while the permission was awaited.
      const current = await files.read(path, run.signal);
      if (current?.text !== former?.text) throw new ToolFailure(`${path} was changed in the meantime. Read it again.`);
      await files.write(path, text, former, run);
      return { text: done, content: preview };
    },
  };
}

/** @throws ToolFailure if the file does not exist */
function existing<T>(found: T | null, path: string): T {
  if (found === null) throw new ToolFailure(`The workspace has no file ${path}. Use list_files to find it.`);
  return found;
}

function explainEdit(path: string, edit: Exclude<EditResult, { kind: "edited" }>): string {
  if (edit.kind === "repeated") {
    return `old_text occurs ${edit.lines.length} times in ${path}, at lines ${edit.lines.join(", ")}. Add lines before or after it, so that it occurs once.`;
  }
  if (edit.similar !== null) {
    return `old_text does not occur in ${path}. Line ${edit.similar} differs only in white space: read it, and copy the text exactly.`;
  }
  return `old_text does not occur in ${path}. Read the file, and copy the text exactly.`;
}
