import ignore, { type Ignore } from "ignore";
import { type BytePath, toBytePath } from "../../core/util/byte-path.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";

/** Maximum length of a path on Linux, and so of a useful pattern. A much longer one exceeds the limits of regular expressions. */
const MAX_PATTERN_BYTES = 4096;
/** Whole lines that are matched without a pause. */
const BATCH = /.{1,1024}[^\n]*/gs;
/** Final pattern that keeps the library from applying the patterns to the folders of a path. Another file may include them again. */
const INCLUDE_FOLDERS = "!*/";

/** Patterns that decide on a path itself. The path is always given like that of a file. */
interface Batch {
  readonly forFiles: Ignore;
  readonly forFolders: Ignore;
}

/** The patterns of a `.gitignore`. Parsing and matching let other work run, however many there are. */
export class IgnoreRules {
  /** The last one first, because it takes precedence. */
  readonly #batches: readonly Batch[];

  private constructor(batches: readonly Batch[]) {
    this.#batches = batches;
  }

  static async parse(text: string): Promise<IgnoreRules> {
    const batches: Batch[] = [];
    for (const [batch] of toBytePath(text.replace(/^\ufeff/, "")).matchAll(BATCH)) {
      await yieldIfBusy();
      const lines = batch.split(/\r?\n|\r$/);
      batches.push({
        forFiles: compilePatterns([...lines, INCLUDE_FOLDERS]),
        forFolders: compilePatterns([...lines.map(withoutFinalSlash), INCLUDE_FOLDERS]),
      });
    }
    return new IgnoreRules(batches.reverse());
  }

  /** Whether a path is ignored, provided that its folders are not; null if no pattern matches it. */
  async test(path: string, isFolder: boolean): Promise<boolean | null> {
    for (const { forFiles, forFolders } of this.#batches) {
      await yieldIfBusy();
      // A copy, because an instance caches every path that it has seen.
      const patterns = compilePatterns([]).add(isFolder ? forFolders : forFiles);
      const { ignored, unignored } = patterns.test(toBytePath(path));
      if (ignored || unignored) return ignored;
    }
    return null;
  }

  /** Whether a path or one of its folders is ignored. The path of a folder ends with `/`. */
  async ignores(path: string): Promise<boolean> {
    for (let end = path.indexOf("/"); end !== -1; end = path.indexOf("/", end + 1)) {
      if (await this.test(path.slice(0, end), true)) return true;
    }
    return !path.endsWith("/") && (await this.test(path, false)) === true;
  }
}

/** Compiles lines of a `.gitignore`. Like git, the result is case-sensitive and compares bytes, so it takes a `BytePath`. */
export function compilePatterns(lines: readonly BytePath[]): Ignore {
  return ignore({ ignoreCase: false, allowRelativePaths: true }).add(lines.filter(({ length }) => length <= MAX_PATTERN_BYTES));
}

/** Lets a pattern for folders match files too. A space before the slash is escaped, because a final one does not count. */
function withoutFinalSlash(line: string): string {
  return line.replace(/\\? \/ *$/, "\\ ").replace(/\/ *$/, "");
}
