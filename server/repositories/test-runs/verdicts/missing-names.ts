import { codeLines, type FileChange, subtract } from "./file-change.ts";
import { missingReferences } from "./run-failures.ts";

export interface FailedRun {
  readonly output: string;
  /** The task that all attempts were given. */
  readonly prompt: string;
  /** The changes, other than tests, of the attempt that wrote the tests. */
  readonly authorChanges: readonly FileChange[];
  /** The changes, other than tests, of the attempt whose code ran. Empty for the base. */
  readonly testedChanges: readonly FileChange[];
}

const MANIFEST = /(?:^|\/)(?:package\.json|requirements[\w-]*\.txt|pyproject\.toml|setup\.(?:py|cfg)|Pipfile|go\.mod|Cargo\.toml|Gemfile)$/;
/** A word, unless it only reads a member: `list.map(…)` does not introduce `map`. */
const DECLARABLE = /(?<![\p{L}\p{N}_$.])[\p{L}\p{N}_$]+|(?<=\.)[\p{L}\p{N}_$]+(?= ?[=:](?!=))/gu;
const EXTENSION = /\.(?:[cm]?[jt]sx?|py|rb|rs|go|java)$/;

/**
 * Returns the names, files and packages of the tests' author whose absence is the only reason why a run failed: the run is `incompatible`.
 * Returns none if anything else failed, if the prompt asks for one of them, or if the tested attempt removed one.
 */
export function missingNames({ output, prompt, authorChanges, testedChanges }: FailedRun): string[] {
  const references = missingReferences(output);
  if (references.length === 0) return [];
  const introduced = additionsOf(authorChanges);
  const removed = additionsOf(testedChanges.map(reversed));
  const requested = requestedNames(prompt);
  const names = new Set<string>();
  for (const { kind, text } of references) {
    const key = kind === "name" ? text : moduleKeys(text).find((each) => introduced.module.has(each));
    const name = key === undefined ? undefined : introduced[kind].get(key);
    if (key === undefined || name === undefined || removed[kind].has(key) || requested.has(key)) return [];
    names.add(name);
  }
  return [...names];
}

function reversed({ path, oldPath, oldText, newText }: FileChange): FileChange {
  return { path: oldPath ?? path, oldPath: path, oldText: newText, newText: oldText };
}

/** Indexes what changes add. A value is the name to show, so no path of a sandbox is shown. */
function additionsOf(changes: readonly FileChange[]): Record<"name" | "module", Map<string, string>> {
  const name = new Map<string, string>();
  const module = new Map<string, string>();
  for (const { path, oldPath = path, oldText, newText } of changes) {
    if (newText === null || /\.(?:md|rst|lock)$|-lock\./.test(path)) continue;
    if (oldText === null || oldPath !== path) {
      const [file = "", folder] = path.replace(EXTENSION, "").split("/").reverse();
      module.set(file, path);
      name.set(file, file);
      if (folder !== undefined && !module.has(folder)) module.set(folder, path.slice(0, path.lastIndexOf("/")));
    }
    if (MANIFEST.test(path)) {
      for (const word of subtract(packagesOf(newText), packagesOf(oldText ?? ""), String)) {
        const identifier = word.toLowerCase().replaceAll("-", "_");
        module
          .set(word, word)
          .set(identifier.replace(/^py(?:thon_)?/, ""), word)
          .set(identifier, word);
        name.set(identifier, word);
      }
    } else {
      for (const line of subtract(codeLines(newText), codeLines(oldText), (each) => each.trim())) {
        for (const [word] of line.matchAll(DECLARABLE)) name.set(word, word);
      }
    }
  }
  return { name, module };
}

function packagesOf(manifest: string): string[] {
  return manifest.match(/[\w@./-]+/g) ?? [];
}

/** Returns the keys under which the file or package of an import may be indexed. */
function moduleKeys(specifier: string): string[] {
  const parts = specifier.replace(EXTENSION, "").split("/");
  const packages = [3, 2, 1].map((count) => parts.slice(0, count).join("/"));
  return [specifier, ...parts.slice(-1), ...(parts.length === 1 ? specifier.split(".").slice(-1) : packages)];
}

/** Returns the words of a prompt that name code. In "truncate long titles", `truncate` is only English. */
function requestedNames(prompt: string): Set<string> {
  const names = new Set<string>();
  for (const [code] of prompt.matchAll(/`[^`]+`/g)) for (const [word] of code.matchAll(/[\w$]+/g)) names.add(word);
  for (const { 0: word, index } of prompt.matchAll(/@?[\w$]+(?:[./-][\w$]+)*/g)) {
    const before = prompt.slice(Math.max(0, index - 20), index);
    const after = prompt.slice(index + word.length, index + word.length + 20);
    if (
      /[_$./\d-]|.[A-Z]/.test(word) ||
      (/^[A-Z]/.test(word) && /\w $/.test(before)) ||
      BEFORE_NAME.test(before) ||
      AFTER_NAME.test(after)
    ) {
      for (const part of [word, ...word.split(/[./]/)]) names.add(part);
    }
  }
  return names;
}

const KINDS = "function|method|class|helper|module|package|library|option|parameter|argument|field|property|constant|type";
const BEFORE_NAME = new RegExp(`\\b(?:${KINDS}|called|named|(?:call|name) it|add|export|implement|use) $|\\w\\((?:\\w+, )*$`, "i");
const AFTER_NAME = new RegExp(`^(?:[("=]|'(?!\\w)| (?:${KINDS})\\b)`);
