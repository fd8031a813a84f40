/* Generates the rules and edits of a project as shell scripts. All functions are pure, apart from their random numbers. */

type Random = (bound: number) => number;

/** Scripts for a repository. */
export interface RandomProject {
  /** Writes settings and rules into `.git`. */
  readonly settings: string;
  /** Writes the files of the first commit. */
  readonly files: string;
  /** Edits of the user on `main`, and of the agent. */
  readonly user: string;
  readonly agent: string;
}

const PATHS = ["a.txt", "b.md", "d/c.txt", "d/e f.md", "d/é/g.txt"];
const PATTERNS = ["*", "*.txt", "*.md", "a.txt", "d/**", "c.txt", '"e f.md"', "é/*"];
const CONVERSIONS = [
  ...["text", "text=auto", "-text", "text eol=crlf", "eol=lf", "ident", "binary", "working-tree-encoding=ISO-8859-1"],
  ...["filter=rotate", "filter=rotate -text", "filter=undefined"],
];
const MERGES = [
  ...["merge=union", "merge=union", "joined", "-merge", "merge", "!merge", "merge=binary", "conflict-marker-size=12"],
  ...["merge=sorted", "merge=sorted", "merge=ours", "merge=undefined"],
];
const SETTINGS = [
  ...["core.autocrlf true", "core.autocrlf input", "core.eol crlf", "core.attributesFile $PWD/.git/global-attributes"],
  ...["merge.default union", "merge.default sorted", "merge.renormalize true", "merge.renames false", "diff.renames false"],
  ...["merge.directoryRenames true", "merge.directoryRenames false", "merge.conflictStyle diff3", "diff.algorithm patience"],
];
const PROGRAMS = [
  "filter.rotate.clean 'tr a-z n-za-m'",
  "filter.rotate.smudge 'tr a-z n-za-m'",
  "merge.ours.driver true",
  `merge.sorted.driver 'test -f tools/marker && LC_ALL=C sort -u -o "%A" %O %A %B && echo %P %L >> %A'`,
];
const ATTRIBUTE_FILES = [".gitattributes", ".gitattributes", "d/.gitattributes"];
const OUTER_ATTRIBUTE_FILES = [".git/info/attributes", ".git/global-attributes"];
/** `put PATH LINES ENDING` replaces a file, so that it does not matter how it was checked out. */
const FUNCTIONS = `put() { mkdir -p "$(dirname "$1")"; rm -f "$1"; for line in $2; do printf "$line$3"; done > "$1"; }
  add() { mkdir -p "$(dirname "$1")"; echo "$2" >> "$1"; }`;

export function randomProject(random: Random, hasRenames: boolean): RandomProject {
  const pick = <Item>(items: readonly Item[]) => items[random(items.length)] as Item;
  const some = (max: number, make: () => string) => Array.from({ length: random(max + 1) }, make);
  const rule = (files: readonly string[], attributes: readonly string[]) => `add ${pick(files)} '${pick(PATTERNS)} ${pick(attributes)}'`;
  const endings = new Map(PATHS.map((path) => [path, pick(["\\n", "\\n", "\\r\\n"])]));
  /** Writes the first version of a file with some changed lines. */
  const put = (path: string, changes: Record<number, string> = {}, to = path, ending = endings.get(path)) => {
    const lines = ["one", "two", "$Id$", "caf\\351", "five", "six", "seven", "eight"].map((line) => `${line}-${PATHS.indexOf(path)}`);
    return `put '${to}' '${Object.assign(lines, changes).join(" ")}' '${ending}'`;
  };
  const contested = pick(PATHS);
  const edits = (word: string, line: number) => {
    const operations: ((path: string) => string)[] = [
      (path) => put(path, { [line]: word }),
      (path) => put(path, { 8: word }),
      (path) => put(path, { 2: `$Id:${word}$` }, path, pick(["\\n", "\\r\\n"])),
      (path) => `test -L '${path}' || ! test -f '${path}' || chmod +x '${path}'`,
      (path) => `rm -f '${path}'`,
      (path) => (hasRenames ? `rm -f '${path}'; ${put(path, {}, `${path}-${word}.txt`)}` : ""),
      () => (hasRenames ? `rm -rf d/é; ${put("d/é/g.txt", {}, "d/moved/g.txt")}` : ""),
      () => `put 'd/é/${word}.txt' ${word} '\\r\\n'`,
      () => `ln -sf a.txt ${word}-link`,
      () => `put ${word}.log ${word} '\\n'; put ${word}.tmp ${word} '\\n'`,
      () => rule(ATTRIBUTE_FILES, MERGES),
    ];
    return [put(contested, { [pick([line, line, 8])]: word }), ...some(3, () => pick(operations)(pick(PATHS)))];
  };
  const script = (lines: readonly string[]) => [FUNCTIONS, ...lines].join("\n");
  return {
    settings: script([
      ...[...PROGRAMS, ...some(3, () => pick(SETTINGS))].map((setting) => `git config ${setting}`),
      ...some(3, () => rule(OUTER_ATTRIBUTE_FILES, pick([CONVERSIONS, MERGES]))),
      ...some(1, () => "add .git/info/exclude '*.tmp'"),
    ]),
    files: script([
      "put tools/marker here '\\n'; add .gitattributes '[attr]joined merge=union'",
      ...PATHS.map((path) => put(path)),
      ...some(3, () => rule(ATTRIBUTE_FILES, CONVERSIONS)),
      ...some(2, () => rule(ATTRIBUTE_FILES, MERGES)),
      `add .gitattributes '*.${contested.split(".")[1]} ${pick(MERGES)}'`,
      // Git reads rules without converting them.
      'for file in .gitattributes .gitignore; do add .git/info/attributes "$file -filter !working-tree-encoding"; done',
      ...some(1, () => "add .gitignore '*.log'"),
    ]),
    user: script(edits("user", 0)),
    agent: script(edits("agent", 6)),
  };
}
