import { basename } from "node:path";

/** A package of a registry, with an optional version, range or tag. */
const SPEC = /^((?:@[\w.-]+\/)?\w[\w.-]*)(?:@([^:/]+))?$/;
/** Options of npx that mean the same to `npm install`. */
const OPTION = /^(-[yq]|--(yes|quiet|silent|prefer-offline|ignore-scripts)|--(registry|@.+:registry|loglevel)=.+)$/;

/** A command line by which npx runs one package of a registry. */
export interface NpxCall {
  readonly spec: string;
  readonly name: string;
  /** Whether `spec` names an exact version. */
  readonly isPinned: boolean;
  readonly options: readonly string[];
  /** The package's command, if the line names it. */
  readonly command: string | undefined;
  /** Number of the arguments that are for npx. The others are for the package's command. */
  readonly length: number;
}

/** Returns undefined for any other command line. Pure. */
export function parseNpxCall([program = "", ...args]: readonly string[]): NpxCall | undefined {
  if (basename(program) !== "npx") return undefined;
  const [options, packages]: [string[], string[]] = [[], []];
  const rest = [...args];
  let word = rest.shift();
  for (; word?.startsWith("-"); word = rest.shift()) {
    if (word === "-p" || word === "--package") packages.push(rest.shift() ?? "");
    else if (word.startsWith("--package=")) packages.push(word.slice("--package=".length));
    else if (word === "--registry") options.push(`${word}=${rest.shift()}`);
    else if (OPTION.test(word)) options.push(word);
    else if (word !== "--") return undefined;
  }
  if (word === undefined || packages.length > 1) return undefined;
  const [spec, name, version = ""] = SPEC.exec(packages[0] ?? word) ?? [];
  if (spec === undefined || name === undefined) return undefined;
  const command = packages.length > 0 ? word : undefined;
  return { spec, name, isPinned: /^\d+\.\d+\.\d+(-\S+)?$/.test(version), options, command, length: args.length - rest.length };
}

/** Returns the file that npx would run, given the field `bin` of the package; undefined if there is none. Pure. */
export function commandFileOf({ name, command }: NpxCall, bin: unknown): string | undefined {
  const files: Record<string, unknown> = typeof bin === "object" ? { ...bin } : { [basename(name)]: bin };
  const distinct = [...new Set(Object.values(files))];
  const file = command === undefined && distinct.length === 1 ? distinct[0] : files[command ?? basename(name)];
  return typeof file === "string" ? file : undefined;
}
