/** The facts by which the folder of a session is recognized in a text. */
export interface Workspace {
  /** Without it, the folder of any session counts, because a fork keeps the tool calls of its origin. */
  readonly sessionId?: string | undefined;
  /** Absolute path of the user's own folder, if the session works in it. */
  readonly cwd?: string | undefined;
}

/** Start of a path, which is not the middle of another path or of a URL. */
const START = String.raw`(?<![\p{L}\p{N}_.@+~/\\})-])(?:file://)?`;
const FOLDERS = String.raw`(?:/(?:Application\\? Support|[\p{L}\p{N}_.@+~-]+)){0,40}?`;
/** End of a word in a command. */
const END = String.raw`(?=$|[\s'"\x60;&|)])`;
/** Commands in which a relative path would mean something else: they change the folder, create a symlink, or write a text. */
const NEEDS_WHOLE_PATHS = /\b(?:cd|pushd|popd|chdir|ssh|docker|podman|ln)[\s;&|]|\s(?:-C|--(?:cwd|prefix|dir|directory)\b)|<</;

function rootPattern({ sessionId, cwd = "" }: Workspace): string {
  const escaped = (text: string) => text.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&");
  const own = cwd.replace(/[/\\]$/, "");
  const stored = `${FOLDERS}/sessions/${sessionId === undefined ? "[\\da-f\\-]{36}" : escaped(sessionId)}/workspace`;
  return own === "" ? stored : `(?:${escaped(own)}|${stored})`;
}

/** Makes the paths of the workspace's files in a text relative. Those that contain `..` stay whole. Pure. */
export function relativePaths(text: string, workspace: Workspace): string {
  if (workspace.cwd === undefined && !text.includes("/workspace/")) return text;
  return text.replace(
    new RegExp(String.raw`${START}${rootPattern(workspace)}[/\\](?=[\p{L}\p{N}_.@*\[])(?!\S{0,300}\.\.[/\\]|\.\.)`, "gu"),
    "",
  );
}

/** Like `relativePaths`, and writes the workspace itself as `.`. Pure. */
export function relativeTitle(text: string, workspace: Workspace): string {
  return relativePaths(text, workspace).replace(new RegExp(`${START}${rootPattern(workspace)}/?${END}`, "gu"), ".");
}

/** Shortens a command that starts in the workspace. Its paths stay whole if relative ones would mislead. Pure. */
export function relativeCommand(command: string, workspace: Workspace): string {
  const rest = command.replace(new RegExp(`^cd (["']?)${rootPattern(workspace)}/?\\1 *&&\\s*`, "u"), "");
  if (!NEEDS_WHOLE_PATHS.test(rest)) return relativeTitle(rest, workspace);
  const [first = ""] = /^cd \S+ *&&/.exec(rest) ?? [];
  return relativePaths(first, workspace) + rest.slice(first.length);
}
