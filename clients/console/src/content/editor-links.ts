/** Names of editors, by the scheme of their links. */
export const EDITORS = {
  vscode: "VS Code",
  cursor: "Cursor",
  windsurf: "Windsurf",
  zed: "Zed",
  idea: "IntelliJ IDEA",
  clion: "CLion",
  goland: "GoLand",
  phpstorm: "PhpStorm",
  pycharm: "PyCharm",
  rider: "Rider",
  rubymine: "RubyMine",
  rustrover: "RustRover",
  webstorm: "WebStorm",
};

export type Editor = keyof typeof EDITORS;

/**
 * Returns the link by which an editor opens a file or a folder. Pure.
 *
 * @param path absolute
 * @param line undefined for a folder
 */
export function editorLink(editor: Editor, path: string, line: number | undefined): string {
  const encoded = path.toWellFormed().split("/").map(encodeURIComponent).join("/");
  if (editor === "zed") return `zed://file${encoded}${line === undefined ? "" : `:${line}`}`;
  // A folder would otherwise replace the project of the open window.
  if (/^(vscode|cursor|windsurf)$/.test(editor)) return `${editor}://file${encoded}${line === undefined ? "?windowId=_blank" : `:${line}`}`;
  return `${editor}://open?file=${encoded}${line === undefined ? "" : `&line=${line}`}`;
}
