import { globSync, readFileSync } from "node:fs";
import { extname, join } from "node:path";
import type { ProtocolDocument } from "@diminuendo/typespec-protocol/model";
import { protocolNamed } from "./client-parts.ts";
import { sdkModel } from "./emit/typed/model.ts";
import { ROOT } from "./files.ts";
import { SpecError } from "./spec-error.ts";

/* Finds names that are declared twice, in the generated code and in the hand-written code that shares its scopes. Both are formatted. */

/**
 * Patterns that lead to declarations. Each searches the `body` that the one before it has found, and may add a `scope`. The last one finds
 * the `name`.
 */
type Rule = readonly RegExp[];

const RUNTIMES = "clients/{go/*.go,typescript/src/{rest/rest-client,gateway/client}.ts,python/src/diminuendo/{rest,gateway}/client.py}";
/** Classes that share their members, because the hand-written client extends or embeds the generated one. */
const CLIENTS = [/^(Client|Services|RestClient|RestResources|GatewayOperations)$/, /^(DiminuendoClient|GatewayClient|GatewayMethods)$/];
/** Members that these clients override on purpose. */
const OVERRIDDEN = ["constructor", "__init__"];
const DOCS = /^ *r?""".*?"""|^ *\/\*\*.*?\*\//gms;
const PYTHON_CLASS = /^class (?<scope>\w+).*:\n(?<body>(?: .*\n|\n)*)/gm;
const PYTHON_METHOD = /def (?<scope>\w+)\((?<body>.*\n(?:(?! {4}[\w@]).*\n)*)/g;

/** Rules by file extension. The last use of a name from an outer scope counts as a declaration, because a declaration would hide it. */
const RULES: Readonly<Record<string, readonly Rule[]>> = {
  ".go": [
    [/^(?:type|func|const|var) (?<name>[A-Z]\w*)/gm],
    [/^(?:const|var) \(\n(?<body>.*?)^\)/gms, /^\t(?<name>[A-Z]\w*)/gm],
    [/^type (?<scope>\w+) struct \{\n(?<body>.*?)^\}/gms, /^\t(?<name>\w+)/gm],
    [/^func \(\w* ?\*?(?<scope>\w+)\) (?<name>\w+)/gm],
  ],
  // Members that collide in Java also collide in Go.
  ".java": [
    [/^(?:import [\w.]+\.| *public (?:\w+ )*?(?:class|record|interface) )(?<name>[A-Z]\w*)/gm],
    [/ implements .*\b(?<name>Builder)\b/g],
  ],
  ".ts": [
    [/^export (?:abstract )?(?:type|interface|class) (?<name>\w+)/gm],
    [/^import type \{(?<body>[^}]*)/gm, /(?<name>\w+)/g],
    [/\b(?<name>Promise|Record|Omit|Pick|Exclude|Readonly|Blob|Response)(?=<|(?<=Blob);|(?<=Response)>)(?!.*?\b\1[<;>])/gs],
    [/\b(?<name>JSON|String|Object|Array|Set)[.(](?!.*?\b\1[.(])/gs],
    [/^export (?:abstract )?class (?<scope>\w+)(?<body>.*?)^\}/gms, /^ {2}(?:readonly |async |get |override )*(?<name>\w+)[(:<]/gm],
  ],
  ".py": [
    [/^(?:class )?(?<name>\w+)(?:[(:]| =)/gm],
    [/^from \S+ import (?<body>\([^)]*|.*)/gm, /(?<name>\w+)/g],
    [/[ [](?<name>list|dict|str|int|float|bool)[[\]](?!.*?[ []\1[[\]])/gs],
    [PYTHON_CLASS, /(?<!@abstractmethod\n|@overload\n)^ {4}(?:(?:async )?def | {4}self\.(?=[a-z]\w* =))(?<name>\w+)/gm],
    [PYTHON_CLASS, /def (?<name>list|dict)\((?=.*?def .*?\b\1\[)/gs],
    [PYTHON_CLASS, PYTHON_METHOD, /^\n(?<body>.*?)\) ->/gs, /^ {8}(?<name>\w+):/gm],
    [PYTHON_CLASS, PYTHON_METHOD, /[ =](?<name>gathered|pages)\((?!.*\1\()/gs],
  ],
};

/** @throws SpecError if the generated code declares a name twice in one scope */
export function checkCollisions(document: ProtocolDocument, generated: ReadonlyMap<string, string>): void {
  const [merged] = sdkModel(protocolNamed(document, "gateway")).types.collisions;
  if (merged !== undefined) throw collisionError(document, merged, "Go and Java");
  const runtimes = globSync(RUNTIMES, { cwd: ROOT }).filter((path) => !path.endsWith("_test.go"));
  const files = new Map([...runtimes.map((path) => [path, readFileSync(join(ROOT, path), "utf8")] as const), ...generated]);
  const seen = new Map<string, string>();
  for (const [path, content] of files) {
    const [language, rules] = [extname(path), RULES[extname(path)] ?? []];
    const code = rules.length === 0 ? "" : content.replaceAll(DOCS, "");
    for (const [scope = "", ...inner] of rules.flatMap((rule) => namesIn(code, rule))) {
      const client = inner.length === 1 && !OVERRIDDEN.includes(inner.join()) ? CLIENTS.findIndex((names) => names.test(scope)) : -1;
      const name = (client < 0 ? [scope, ...inner] : inner).join(".");
      // All files of Go are one package.
      const key = [language === ".go" || client >= 0 ? language : path, client, name].join();
      if (seen.has(key)) throw collisionError(document, name, [...new Set([seen.get(key), path])].join(" and "));
      seen.set(key, path);
    }
  }
}

/** Returns each name that a rule finds, after its scopes. */
function namesIn(code: string, [pattern, ...inner]: Rule): string[][] {
  if (pattern === undefined) return [[]];
  return [...code.matchAll(pattern)].flatMap(({ groups }) =>
    namesIn(groups?.["body"] ?? "", inner).map((rest) =>
      [groups?.["scope"], groups?.["name"], ...rest].filter((part) => part !== undefined),
    ),
  );
}

/** Blames the declarations of the spec that make up the longest part of a generated name. */
function collisionError({ protocols }: ProtocolDocument, name: string, where: string): SpecError {
  const declarations = protocols.flatMap(({ $defs, operations }) => [
    ...Object.entries($defs).flatMap(([type, { properties = {}, enum: values }]) => [
      type,
      ...(values ?? Object.keys(properties)).map((member) => `${type}.${member}`),
    ]),
    ...operations.flatMap(({ resource, name: method, parameters }) => [
      resource,
      `${resource}.${method}`,
      ...parameters.map((one) => `${resource}.${method}.${one.name}`),
    ]),
  ]);
  const stem = (text: string) =>
    text
      .toLowerCase()
      .replaceAll(/[^a-z\d]/g, "")
      .replaceAll(/(?<=.)(service|operations|rest|params|input|result|item)/g, "");
  const matching = [...new Set(declarations)].filter((one) => stem(name).startsWith(stem(one)));
  const longest = Math.max(...matching.map((one) => stem(one).length));
  const blamed = matching.filter((one) => stem(one).length === longest);
  return new SpecError(blamed, `${name} would have two meanings in ${where}. Change a name in ${blamed.join(" or ") || "the spec"}.`);
}
