import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../generate/files.ts";
import { Evaluator } from "./evaluator.ts";
import { identifierName, type Node, type SourceFile, Sources } from "./source-file.ts";

/** A statement of the source. */
export interface SourceStatement {
  /** From the root of the checkout. */
  readonly path: string;
  readonly line: number;
  /** Each text that it can have, on one line. */
  readonly texts: readonly string[];
}

const KEYWORD = /\b(SELECT|INSERT|UPDATE|DELETE(?! \.?\/)|WHERE|JOIN|ORDER BY|LIMIT|RETURNING)\b/;
/** Files that define tables. Their triggers are checked with the statements that fire them. */
const SCHEMA = /\/tables\/|-(migration|schema)\.ts$|\/provider\/store\/\w+-tables\.ts$/;
const STATEMENT = /^(SELECT|INSERT|REPLACE|UPDATE|DELETE(?! \.?\/)|WITH) /;

/** Reads the source of the gateway, of its accounts and of rooms, without tests. */
export function readSources(): Map<string, string> {
  const paths = globSync("{server,packages/event-log,packages/rooms/src}/**/*.ts", { cwd: ROOT }).filter(
    (path) => !/test\.ts$|\btesting\b|^server\/test\//.test(path),
  );
  // Its functions build lists of any columns. Following them would take minutes, and `withColumns` needs no result.
  const isFollowed = (path: string) => !/\bstorage.columns\.ts$/.test(path);
  return new Map(
    paths
      .filter(isFollowed)
      .sort()
      .map((path) => [path.replaceAll("\\", "/"), readFileSync(join(ROOT, path), "utf8")]),
  );
}

/** Finds the SQL statements in source files. @param code source by path */
export function findStatements(code: ReadonlyMap<string, string>): SourceStatement[] {
  const sources = new Sources(code);
  const evaluator = new Evaluator(sources);
  const found = [...code].flatMap(([path, source]) => {
    if (!KEYWORD.test(source) || SCHEMA.test(path)) return [];
    const file = sources.file(path);
    const strings = file.nodes.filter(
      (node) => (node.type === "Literal" || node.type === "TemplateLiteral") && KEYWORD.test(file.textOf(node)),
    );
    return strings.map((node) => {
      const values = evaluator.valuesInCalls(node, file).filter((value) => typeof value === "string");
      return { file, node, texts: values.map(oneLine).filter((text) => STATEMENT.test(text)) };
    });
  });
  return found
    .filter(({ file, node, texts }) => texts.length > 0 && (!evaluator.embedded.has(node) || isUsedAlone(file, node)))
    .map(({ file, node, texts }) => ({ path: file.path, line: file.lineOf(node), texts }));
}

/** Whether a string that is a part of other statements may also run by itself. A constant that only templates of its file use does not. */
function isUsedAlone(file: SourceFile, node: Node): boolean {
  const [parent, , holder] = file.ancestors(node);
  if (parent?.type !== "VariableDeclarator" || holder?.type === "ExportNamedDeclaration") return true;
  const uses = file.nodes.filter((use) => use.type === "Identifier" && use !== parent.id && use.name === identifierName(parent.id));
  return uses.some((use) => !file.ancestors(use).some(({ type }) => type === "TemplateLiteral"));
}

function oneLine(sql: string): string {
  return sql.replace(/-- .*/g, "").replace(/\s+/g, " ").trim();
}

/** A text of a statement whose cost grows with the data, or that cannot be checked. */
export interface Problem {
  readonly statement: SourceStatement;
  readonly text: string;
  readonly fault: string;
}

/** Problems that are accepted for one reason. */
export interface Exception {
  readonly reason: string;
  /** Files or folders, each with a part of the statement's text behind a colon unless all its statements are meant. */
  readonly statements: readonly string[];
}

/** Returns a line for each problem without an exception, and for each exception without a problem. */
export function report(problems: readonly Problem[], exceptions: readonly Exception[]): string[] {
  const covers = (entry: string, { statement, text }: Problem) => {
    const [, path = "", part = ""] = /^([^:]+)(?:: (.+))?$/.exec(entry) ?? [];
    return statement.path.startsWith(path) && text.includes(part);
  };
  const entries = exceptions.flatMap(({ statements }) => statements);
  const open = problems.filter((problem) => !entries.some((entry) => covers(entry, problem)));
  const byPlace = Map.groupBy(open, ({ statement, fault }) => `${statement.path}:${statement.line} ${fault}`);
  return [
    ...[...byPlace].map(([place, [first]]) => `${place}: ${first?.text}`),
    ...entries.filter((entry) => !problems.some((problem) => covers(entry, problem))).map((entry) => `needless exception: ${entry}`),
  ];
}

/** Whether a statement is in a file that uses PostgreSQL. */
export function isForPostgres({ path }: SourceStatement): boolean {
  return /cluster|postgres/.test(path);
}
