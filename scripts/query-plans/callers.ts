import { basename } from "node:path/posix";
import { identifierName, type Node, type SourceFile, type Sources } from "./source-file.ts";
import type { FunctionNode } from "./values.ts";

export type Call = Extract<Node, { type: "CallExpression" }>;

/** Returns the calls of functions or methods with a name. */
export function callsByName(name: string, nodes: readonly Node[]): Call[] {
  return nodes.filter((node): node is Call => node.type === "CallExpression" && identifierName(node.callee) === name);
}

/**
 * Returns the calls of a function, without knowing types: those by its name in its own file and in files that import that one, and those on an
 * object that is named after its class.
 */
export function callersOf(node: FunctionNode, home: SourceFile, sources: Sources): { file: SourceFile; call: Call }[] {
  const [parent, , owner] = home.ancestors(node);
  const name = identifierName(
    parent?.type === "MethodDefinition" ? parent.key : parent?.type === "VariableDeclarator" ? parent.id : node.id,
  );
  if (name === undefined) return [];
  const isExported = parent?.type === "ExportNamedDeclaration" || owner?.type === "ExportNamedDeclaration";
  const className = owner?.type === "ClassDeclaration" && !name.startsWith("#") ? owner.id?.name.toLowerCase() : undefined;
  const isCaller = (path: string, text: string) =>
    path === home.path ||
    ((isExported || className !== undefined) && text.includes(`/${basename(home.path)}"`) && text.includes(`${name}(`)) ||
    (className !== undefined && text.includes(`${className}.${name}(`));
  return [...sources.texts].flatMap(([path, text]) => {
    if (!isCaller(path, text)) return [];
    const file = sources.file(path);
    return callsByName(name, file.nodes).map((call) => ({ file, call }));
  });
}
