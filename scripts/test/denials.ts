import { globSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { ROOT } from "../build/bundles.ts";
import { DENIAL_CODES } from "./denial-recorder.ts";

/*
 * Finds the sites at which the gateway denies access, and makes them report to `denial-recorder.ts` in the process of a test.
 * A site is the creation of an error with a code of denial, or a call of a guard. The patterns rely on Biome's formatting.
 */

const RACE = "`excludes` has been checked before. It rejects only if the creator's agent claims the session at the same moment.";

/** Sites that no test in the gateway's process can reach: the start of the path, a part of the line, and the reason. */
const EXCEPTIONS: readonly (readonly [path: string, code: string, reason: string])[] = [
  ["server/identity/provider/", "", "The identity provider is a separate process. The tests in server/test/identity/ cover it."],
  ["server/transports/acp/forwarded-requests.ts", "scope.admit", RACE],
  ["server/transports/acp/session-methods.ts", "scope.admit(director)", RACE],
  [
    "server/transports/socket-io/gateway-host.ts",
    ".then(() => this.#check(name))",
    "Only a cluster has peers. One gateway calls the same guard.",
  ],
];

const SOURCE = /^server\/(?!test\/|dist\/)(?!.*(\/testing\/|\.test\.ts$)).*\.ts$/;
const RECORDER = fileURLToPath(new URL("denial-recorder.ts", import.meta.url));
const CODE = DENIAL_CODES.map((code) => JSON.stringify(code)).join("|");

/** A code of denial as the first argument of a call, or as the `code` or `status` of an object. */
const DENIAL = new RegExp(String.raw`(?:${CODE})(?<=(?:\w\(\s*|\b(?:code|status): )(?:${CODE}))(?=[,)]| \})`, "g");
/** A function or private method, with its body. It is a guard if the body contains a site. */
const CANDIDATE =
  /^(?:(export )?(?:async )?function ((?:require|check|admit)\w*).*?^\}$| {2}(?:async )?(#(?:require|check|admit)\w*)\(.*?^ {2}\}$)/gms;
/** Guards that are public methods. Their names are ambiguous, so the receiver is part of the pattern. */
const PUBLIC_GUARD = /\b(?:(?:scope|approvers|targets)\.admit|(?:access|guard)\.check(?:Visible)?|turn\.admit\w+)$/;
/** The name in a call that may be that of a guard. The group is its receiver. It comes second, because that is much faster. */
const CALL = /(?:require|check|admit)\w*(?=\()(?<=(?<![\w.#]|function )((?:#?\w+\.)*#?)(?:require|check|admit)\w*)/g;

/** A place in a source at which access is denied. */
interface Site {
  readonly offset: number;
  /** The code of denial, or the guard with its receiver. */
  readonly text: string;
  readonly isCall: boolean;
}

/** The sites in a set of sources. */
export class DenialSites {
  readonly #sources: ReadonlyMap<string, string>;
  /** Names of the guards of each file. Those that are exported are under the empty path. */
  readonly #guards = new Map<string, Set<string>>();

  /** @param sources texts by their paths, which are relative to the repository */
  constructor(sources: ReadonlyMap<string, string>) {
    this.#sources = sources;
    let candidates = [...sources].flatMap(([path, source]) => [...source.matchAll(CANDIDATE)].map((match) => ({ path, match })));
    // A guard may only call another one, so repeat until no further one is found.
    for (let count = 0; count !== candidates.length;) {
      count = candidates.length;
      candidates = candidates.filter(({ path, match: [body, exported, name, method] }) => {
        if (this.#find(path, body).length === 0) return true;
        const scope = exported === undefined ? path : "";
        this.#guards.set(scope, (this.#guards.get(scope) ?? new Set<string>()).add(name ?? `this.${method}`));
        return false;
      });
    }
  }

  /** Returns the trimmed line of each site by its ID, which is `path:line`. */
  list(): Map<string, string> {
    const sites = [...this.#sources].flatMap(([path, source]) =>
      this.#find(path, source).map(({ offset }) => [`${path}:${lineAt(source, offset)}`, textAt(source, offset)] as const),
    );
    return new Map(sites);
  }

  /** Returns a source whose sites call `deny` and `watch` of the recorder. Lines keep their numbers. */
  instrument(path: string, source: string): string {
    return this.#find(path, source).reduceRight((result, { offset, text, isCall }) => {
      const id = JSON.stringify(`${path}:${lineAt(source, offset)}`);
      const receiver = text.slice(0, Math.max(0, text.lastIndexOf(".")));
      const call = isCall ? `$denials.watch(${id}, ${text}, ${receiver})` : `$denials.deny(${id}, ${text})`;
      return result.slice(0, offset) + call + result.slice(offset + text.length);
    }, source);
  }

  #find(path: string, source: string): Site[] {
    const isGuard = (callee: string) => PUBLIC_GUARD.test(callee) || ["", path].some((scope) => this.#guards.get(scope)?.has(callee));
    const calls = [...source.matchAll(CALL)].flatMap(({ 0: name, 1: receiver = "", index }) =>
      isGuard(receiver + name) ? [{ offset: index - receiver.length, text: receiver + name, isCall: true }] : [],
    );
    const denials = [...source.matchAll(DENIAL)].map(({ 0: text, index: offset }) => ({ offset, text, isCall: false }));
    return [...calls, ...denials].filter(({ offset }) => !/^(\/?\*|\/\/)/.test(textAt(source, offset))).sort((a, b) => a.offset - b.offset);
  }
}

let gatewaySites: DenialSites | undefined;

function sitesOfGateway(): DenialSites {
  if (gatewaySites !== undefined) return gatewaySites;
  const paths = globSync("server/**/*.ts", { cwd: ROOT }).filter((path) => SOURCE.test(path));
  gatewaySites = new DenialSites(new Map(paths.sort().map((path) => [path, readFileSync(join(ROOT, path), "utf8")])));
  return gatewaySites;
}

/** Returns a module of the gateway so that it records its denials, and any other module unchanged. */
export function recordDenials(source: string, file: string): string {
  const path = relative(ROOT, file);
  const instrumented = SOURCE.test(path) ? sitesOfGateway().instrument(path, source) : source;
  if (instrumented === source) return source;
  return `${instrumented}\nimport * as $denials from ${JSON.stringify(relative(dirname(file), RECORDER))};\n`;
}

/**
 * Returns `path:line  code` for each site of the gateway that has never rejected.
 *
 * @param rejected the `denials` in the results of test files
 */
export function untestedDenials(rejected: Iterable<string>): string[] {
  const tested = new Set(rejected);
  return [...sitesOfGateway().list()]
    .filter(([id, line]) => !tested.has(id) && !EXCEPTIONS.some(([path, code]) => id.startsWith(path) && line.includes(code)))
    .map(([id, line]) => `${id}  ${line}`);
}

function lineAt(source: string, offset: number): number {
  return source.slice(0, offset).split("\n").length;
}

function textAt(source: string, offset: number): string {
  const [line = ""] = source.slice(source.lastIndexOf("\n", offset) + 1).split("\n", 1);
  return line.trim();
}
