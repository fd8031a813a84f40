import { parseArgs } from "node:util";
import { IDENTITIES } from "./target/target.ts";

export const USAGE = `Usage: diminuendo-conformance [options]
       diminuendo-conformance record --help
       diminuendo-conformance agents     print the test agents, for the AGENTS_FILE of a running gateway

Checks from outside whether a server follows the protocol. Give the address of a running server, or a command that starts it.

Running server. On a gateway, checks create and delete sessions of their own, and change nothing else:
  --url URL               gateway, such as http://127.0.0.1:8080 or https://example.com/agents. Checks core, gateway and rest
  --acp URL               the same gateway's /acp. Checks the profile acp
  --concordance URL       Concordance node. Checks the profile concordance. Repeat for further nodes
  --token [NAME=]TOKEN    credentials of an identity: owner (the default), admin, billing_admin, member, viewer, stranger (the
                          owner of another tenant); for Concordance full or agent. Repeat for further identities
  --tenant ID             tenant that the owner's token must be of, and whose entries the checks of Concordance change

Server started by the suite, which also restarts it and signs its tokens:
  --start COMMAND         gateway, for example "node server/main.ts". Checks the profiles core, gateway, rest and acp
  --start-concordance COMMAND   Concordance node. Checks the profile concordance
  --env NAME[=VALUE]      variable for these servers; without a value, it is taken from your environment. Repeat for more
A command runs without a shell, several times at once. A gateway listens on HOST and PORT (0 means any free port), keeps its data in
DATA_DIR, trusts the tokens of AUTH_URL, and prints its address, such as http://127.0.0.1:4711. The README has the whole contract.

  --profile NAME          check only this profile: core, gateway, rest, acp or concordance. Repeat for more. core needs only /ws
                          and an echo agent; gateway includes it
  --only GLOB             run only checks with a matching id, or that cover the requirement with this id. Repeat for more
  --report FORMAT         format of the report on standard output: text (the default), json or junit. With junit, progress
                          goes to standard error
  --expected FILE         known failures and skips, as a JSON array of {check, rule, reason}. The run fails if one of them passes
  --write-expected        create or update that file from this run, and remove checks that do not exist. The exit status still
                          follows its previous contents
  --traceability FILE     write the requirements with the checks that cover them
  --list                  list the checks without running them
  --help                  show this help

Exit status: 0 if the server conforms, 1 if not, 2 if the command line, the file of --expected, the address or a token cannot
be used, or a server cannot start, 3 if no rule is violated, but checks that --expected does not list were skipped, because the target
lacks what they require.
`;

/** The command line is invalid. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}

/** Options of the command. */
export interface SuiteOptions {
  url: string | null;
  concordance: string[];
  tokens: Map<string, string>;
  tenant: string | null;
  start: string[] | null;
  startConcordance: string[] | null;
  /** Further variables of the servers that the suite starts. */
  env: Record<string, string>;
  /** Profiles to check, such as `gateway`. Empty if there is no target. */
  profiles: string[];
  only: string[];
  report: "text" | "json" | "junit";
  expected: string | null;
  writeExpected: boolean;
  traceability: string | null;
  list: boolean;
  help: boolean;
}

export const PROFILES = ["core", "gateway", "rest", "acp", "concordance"];
const REPORTS = ["text", "json", "junit"] as const;
/** Variables by which the suite controls every gateway that it starts. */
const RESERVED_VARIABLES = ["PORT", "DATA_DIR", "DEV_MODE", "AUTH_URL", "AGENTS_FILE", "CREDIT_GRANTS"];

/** Parses the command line. @throws UsageError */
export function readOptions(args: readonly string[]): SuiteOptions {
  const { values } = parse(args);
  const { url = null, acp = null, concordance = [], start, report = "text", only = [] } = values;
  const startConcordance = values["start-concordance"];
  const isStarted = start !== undefined || startConcordance !== undefined;
  if (isStarted && (url !== null || acp !== null || concordance.length > 0)) {
    throw new UsageError("Give either addresses of running servers or commands that start them, not both.");
  }
  if (url !== null && acp !== null && baseUrlOf(url) !== baseUrlOf(acp))
    throw new UsageError("--url and --acp must name the same gateway.");
  if (values.env !== undefined && !isStarted) throw new UsageError("--env needs --start or --start-concordance.");
  if (values["write-expected"] && values.expected === undefined) throw new UsageError("--write-expected needs --expected FILE.");
  const reported = REPORTS.find((one) => one === report);
  if (reported === undefined) throw new UsageError(`--report must be one of ${REPORTS.join(", ")}.`);
  const reachable = [
    ...(url !== null || start !== undefined ? ["core", "gateway", "rest"] : []),
    ...(acp !== null || start !== undefined ? ["acp"] : []),
    ...(concordance.length > 0 || startConcordance !== undefined ? ["concordance"] : []),
  ];
  const { help = false, list = false } = values;
  const unknown = values.profile?.find((name) => !PROFILES.includes(name));
  if (unknown !== undefined) throw new UsageError(`Unknown --profile ${unknown}. The profiles are ${PROFILES.join(", ")}.`);
  if (reachable.length === 0 && !help && !list)
    throw new UsageError("No target given. Use --url, --acp, --concordance, --start or --start-concordance.");
  // Some rules of the gateway have their only check in the core.
  const profiles = values.profile?.flatMap((name) => (name === "gateway" ? [name, "core"] : name)) ?? reachable;
  const unreachable = reachable.length === 0 ? undefined : profiles.find((name) => !reachable.includes(name));
  if (unreachable !== undefined) throw new UsageError(`Cannot check --profile ${unreachable}. Choose from ${reachable.join(", ")}.`);
  const gateway = url ?? acp;
  return {
    url: gateway === null ? null : baseUrlOf(gateway),
    concordance: concordance.flatMap((one) => one.split(",")).map(baseUrlOf),
    // A secret that is not set in CI becomes an empty argument. Sending it would blame the server.
    tokens: new Map((values.token ?? []).map(namedToken).filter(([, token]) => token !== "")),
    tenant: values.tenant ?? null,
    start: start === undefined ? null : words(start),
    startConcordance: startConcordance === undefined ? null : words(startConcordance),
    env: Object.fromEntries((values.env ?? []).map(namedVariable)),
    profiles,
    only,
    report: reported,
    expected: values.expected ?? null,
    writeExpected: values["write-expected"] ?? false,
    traceability: values.traceability ?? null,
    list,
    help,
  };
}

function parse(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      options: {
        url: { type: "string" },
        acp: { type: "string" },
        concordance: { type: "string", multiple: true },
        token: { type: "string", multiple: true },
        tenant: { type: "string" },
        start: { type: "string" },
        "start-concordance": { type: "string" },
        env: { type: "string", multiple: true },
        profile: { type: "string", multiple: true },
        only: { type: "string", multiple: true },
        report: { type: "string" },
        expected: { type: "string" },
        "write-expected": { type: "boolean" },
        traceability: { type: "string" },
        list: { type: "boolean" },
        help: { type: "boolean", short: "h" },
      },
    });
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error));
  }
}

/** Parses `NAME=VALUE`, or a name alone, whose value is in the environment. @throws UsageError */
function namedVariable(text: string): [string, string] {
  const [, name = "", value = process.env[name]] = /^([^=]+)(?:=(.*))?$/s.exec(text) ?? [];
  if (RESERVED_VARIABLES.includes(name)) throw new UsageError(`--env cannot set ${name}, because the suite sets it.`);
  if (value === undefined) throw new UsageError(`The variable "${name}" is not set. Use --env NAME=VALUE.`);
  return [name, value];
}

/** Parses `name=token`, or a token alone, which belongs to `owner`. Tokens may contain `=`. */
export function namedToken(text: string): [string, string] {
  const [name = "", ...rest] = text.split("=");
  return IDENTITIES.includes(name) && rest.length > 0 ? [name, rest.join("=")] : ["owner", text];
}

/** Returns the origin and path prefix of an address, which can also be that of a transport, such as `/ws`. @throws UsageError */
export function baseUrlOf(text: string): string {
  const url = URL.parse(text.replace(/^ws/, "http"));
  if (url === null || !/^https?:$/.test(url.protocol))
    throw new UsageError(`Invalid address "${text}". Expected a URL such as http://127.0.0.1:8080.`);
  return url.origin + url.pathname.replace(/\/(ws|acp|stream|api\/v1\/?)$/, "").replace(/\/+$/, "");
}

/** Splits a command line into words. Quotes keep words together. @throws UsageError */
function words(command: string): string[] {
  if (command.trim() === "") throw new UsageError("The command of --start or --start-concordance is empty.");
  return [...command.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)].map(([, double, single, bare]) => double ?? single ?? bare ?? "");
}
