import { decodeLossily } from "../../../packages/text-files/decode-text.ts";
import type { Git } from "../../sessions/git/git.ts";

/** Folders in which Gitea, Forgejo and GitHub look, in the order of their precedence. */
const FOLDERS = [".forgejo/", ".gitea/", ".github/", "", "docs/"];
const GITLAB_FOLDER = ".gitlab/merge_request_templates/";
const NAME = "pull_request_template";
const MAX_TEMPLATE_BYTES = 32_000;

/** Returns the template for pull requests in a tree, as Markdown; null if it has none. @throws GitError */
export async function readTemplate(git: Git, tree: string): Promise<string | null> {
  const folders = FOLDERS.flatMap((folder) => [folder || ".", `${folder}${NAME}/`, `${folder}${NAME.toUpperCase()}/`]);
  const listing = await git.text(["ls-tree", "-z", "-l", tree, "--", ...folders, GITLAB_FOLDER]);
  const files = new Map<string, string>();
  for (const [, id = "", size, path = ""] of listing.matchAll(/(?<![^\0])100\d{3} blob (\w+) +(\d+)\t([^\0]+)/g)) {
    if (Number(size) <= MAX_TEMPLATE_BYTES) files.set(path, id);
  }
  const path = chooseTemplate([...files.keys()]);
  if (path === undefined) return null;
  return templateText(await git.bytes(["cat-file", "blob", files.get(path) ?? ""]), path) || null;
}

/** Returns the path of the default template. Of several in a folder, only one named `default` counts. Pure. */
export function chooseTemplate(paths: readonly string[]): string | undefined {
  const below = (prefix: string) => paths.filter((path) => path.toLowerCase().startsWith(prefix));
  const single = FOLDERS.flatMap((folder) => below(folder + NAME).filter((path) => /_template(\.(md|markdown|txt|ya?ml))?$/i.test(path)));
  const listed = [GITLAB_FOLDER, ...FOLDERS.map((folder) => `${folder}${NAME}/`)].flatMap((folder) => {
    const templates = below(folder).filter((path) => /\.md$/i.test(path));
    return templates.length === 1 ? templates : templates.filter((path) => /\/default\.md$/i.test(path));
  });
  return single[0] ?? listed[0];
}

/** Converts a template to the text of a description: Gitea's front matter is removed, and the fields of its forms become headings. Pure. */
export function templateText(bytes: Buffer, path: string): string {
  const text = decodeLossily(bytes).replaceAll("\0", "").replace(/\r\n?/g, "\n");
  if (!/\.ya?ml$/i.test(path)) return text.replace(/^---[ \t]*\n(?=\w+:)[\s\S]*?\n---[ \t]*\n/, "").trim();
  const labels = [...text.matchAll(/^ +(- )?label: *(\S.*)$/gm)];
  return labels
    .map(([, isOption, label = ""]) => `${isOption ? "- [ ]" : "###"} ${label.trim().replace(/^(["'])(.*)\1$/, "$2")}`)
    .join("\n\n");
}
