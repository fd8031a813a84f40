import { percentDecoded } from "../../../../../packages/strings/percent-decoding.ts";

/** Destination of a link or an image in Markdown. */
export type LinkTarget =
  | { readonly kind: "web"; readonly url: string }
  | { readonly kind: "heading"; readonly slug: string }
  /** `path` is relative to the workspace. */
  | { readonly kind: "file"; readonly path: string; readonly line?: number };

/** Position of a text in a workspace. */
export interface LinkBase {
  /** Path of the file that contains the text; undefined for an answer. */
  readonly path?: string | undefined;
  /** Absolute path of the folder for which an editor opened the session. */
  readonly cwd?: string | undefined;
}

const WEB = /^(?:https?:|mailto:)/i;
const WITHOUT_SCHEME = /^(?:www\.|(?:localhost|\d+(?:\.\d+){3})(?:[:/]|$))/i;
/** `:33`, `:33:5`, `:33-40`, `#L33`, `#L33C5` or `#L33-L40`. */
const LINE = /(?::(\d{1,9})(?::\d+)?(?:[-–]\d+)?|#L(\d{1,9})(?:C\d+)?(?:-L?\d+(?:C\d+)?)?)$/;
const LOCAL_SCHEME = /^(?:file:(?:\/\/(?:localhost)?)?(?=\/)|vscode:\/\/file(?=\/)|file:(?:\/\/)?|sandbox:(?:\/\/)?)/i;
/** The workspace of any session, because a fork keeps the answers of its origin. */
const WORKSPACE = /^.*?\/sessions\/[\da-f-]{36}\/workspace(?:\/|$)/;
/** Names that models give the workspace out of habit. */
const USUAL_ROOT = /^\/(?:workspace|mnt\/data)\//;

/** Returns the destination of an address; null if the console does not open it. Pure. */
export function linkTarget(address: string, base: LinkBase): LinkTarget | null {
  if (WEB.test(address)) return { kind: "web", url: address };
  if (address.startsWith("//")) return { kind: "web", url: `https:${address}` };
  if (WITHOUT_SCHEME.test(address)) return { kind: "web", url: `${/^www/i.test(address) ? "https" : "http"}://${address}` };
  if (address.startsWith("#")) return { kind: "heading", slug: slugOf(percentDecoded(address.slice(1))) };
  const [suffix = "", afterColon, afterHash] = LINE.exec(address) ?? [];
  const [scheme = ""] = LOCAL_SCHEME.exec(address) ?? [];
  // A `#` before a slash belongs to a folder's name, such as `C#`.
  const name = address.slice(scheme.length, address.length - suffix.length).replace(/[?#][^/]*$/, "");
  if (scheme === "" && (/^[a-z][a-z\d+.-]+:/i.test(name) || /^(?:tel|sms|javascript|data)$/i.test(name))) return null;
  const isRooted = /^sandbox/i.test(scheme) || (scheme === "" && base.path !== undefined);
  const path = name === "" ? null : workspacePath(slashed(percentDecoded(name)), base, isRooted);
  if (path === null) return null;
  const line = Number(afterColon ?? afterHash ?? 0);
  return line > 0 ? { kind: "file", path, line } : { kind: "file", path };
}

/** Splits a text at the words that may be paths, such as `cart.js:8` or `bin/run`. They have the odd indexes. Pure. */
export function splitAtPaths(text: string): string[] {
  return text.split(/(?<![^\s("'])([\p{L}\w./@[\]+-]{0,200}[./][a-z][\w-]{0,40}(?::\d+(?:[:-]\d+)?)?)(?=[.,:;!?)"']{0,3}(?:\s|$))/iu);
}

/** Whether a whole code span may be a path, which can contain spaces. Pure. */
export function mayBePath(code: string): boolean {
  const word = code.replaceAll(" ", "+");
  return splitAtPaths(word)[1] === word;
}

/** Returns the file that a name means: the one with that path, or else the only one whose path ends with it. Pure. */
export function fileNamed(name: string, paths: readonly string[]): string | undefined {
  const found = paths.includes(name) ? [name] : paths.filter((path) => path.endsWith(`/${name}`));
  return found.length === 1 ? found[0] : undefined;
}

/** Returns the name by which `#name` links to a heading. Pure. */
export function slugOf(heading: string): string {
  return heading
    .trim()
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\p{M}\s_-]/gu, "")
    .replaceAll(/\s/g, "-");
}

/** Returns a path relative to the workspace; null if it is outside. @param isRooted whether `/` is the workspace */
function workspacePath(path: string, { path: file = "", cwd }: LinkBase, isRooted: boolean): string | null {
  if (path.startsWith("~/")) return null;
  if (!path.startsWith("/")) return normalized([...file.split("/").slice(0, -1), ...path.split("/")]);
  const folder = cwd === undefined ? null : slashed(cwd).replace(/\/?$/, "/");
  const own = folder !== null && path.startsWith(folder) ? folder : WORKSPACE.exec(path)?.[0];
  const root = own ?? (file === "" ? USUAL_ROOT.exec(path)?.[0] : undefined) ?? (isRooted ? "/" : null);
  return root === null ? null : normalized(path.slice(root.length).split("/"));
}

function normalized(segments: readonly string[]): string | null {
  const kept: string[] = [];
  for (const segment of segments) {
    if (segment === "..") {
      if (kept.pop() === undefined) return null;
    } else if (segment !== "" && segment !== ".") kept.push(segment);
  }
  return kept.length === 0 ? null : kept.join("/");
}

/** Writes an absolute path of Windows like one of Unix. */
function slashed(path: string): string {
  return /^\/?[a-z]:[\\/]/i.test(path)
    ? path.replaceAll("\\", "/").replace(/^\/?(.)/, (_, drive: string) => `/${drive.toLowerCase()}`)
    : path;
}
