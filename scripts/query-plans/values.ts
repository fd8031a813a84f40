import { identifierName, type Node, type SourceFile } from "./source-file.ts";

/** A function of the source, with the arguments of the calls that enclose it. */
export class Closure {
  readonly node: FunctionNode;
  readonly scope: Scope;

  constructor(node: FunctionNode, scope: Scope) {
    this.node = node;
    this.scope = scope;
  }
}

export type FunctionNode = Extract<Node, { params: unknown; async: boolean }>;

/** The value of an expression. Undefined stands for one that is known only at run time. */
export type Value = string | number | undefined | Lazy | Closure | readonly Value[] | ReadonlyMap<string, Value>;

/** An element, a property or an argument. It is evaluated only when a statement needs it, because most lead through the whole program. */
export type Lazy = () => Value[];

/** Position of an expression: its file, and the arguments of the functions that are being called. */
export interface Scope {
  readonly file: SourceFile;
  readonly args: ReadonlyMap<Node, readonly Value[]>;
}

export function isFunction(node: Node): node is FunctionNode {
  return node.type === "ArrowFunctionExpression" || node.type === "FunctionExpression" || node.type === "FunctionDeclaration";
}

/** Returns each way to choose one value of each list. */
export function combinations(choices: readonly (readonly Value[])[]): Value[][] {
  return choices.reduce<Value[][]>((rows, values) => rows.flatMap((row) => distinct(values).map((value) => [...row, value])), [[]]);
}

export function distinct(values: readonly Value[]): Value[] {
  return [...new Set(values)];
}

/** Returns the values of an element, a property or an argument. */
export function force(value: Value): Value[] {
  return typeof value === "function" ? value() : [value];
}

/** Returns the elements of an array. One that is known only at run time has one element. */
export function elementsOf(value: Value): readonly Value[] {
  return Array.isArray(value) ? value : [undefined];
}

/** Returns a value as a part of a statement. One that is known only at run time becomes a parameter. */
export function sqlOf(value: Value): string {
  return typeof value === "string" || typeof value === "number" ? String(value) : "?";
}

/** Returns a member of a value; all members if the key is not known. */
export function membersOf(value: Value, key: Value): Value[] {
  if (value instanceof Map) return key === undefined ? [...value.values()] : [value.get(String(key))];
  if (key === "length" && (typeof value === "string" || Array.isArray(value))) return [value.length];
  if (Array.isArray(value)) return key === undefined ? value : [value[Number(key)]];
  return [undefined];
}

type Extractor = (value: Value) => Value[];

/** Returns the function that takes a variable out of the value of a pattern; undefined if the pattern does not declare it. */
export function extractorOf(pattern: Node | null, name: string): Extractor | undefined {
  const through = (inner: Node | null, step: Extractor): Extractor[] => {
    const rest = extractorOf(inner?.type === "RestElement" ? inner.argument : inner, name);
    return rest === undefined ? [] : [(value) => force(value).flatMap(step).flatMap(rest)];
  };
  switch (pattern?.type) {
    case "Identifier":
      return pattern.name === name ? force : undefined;
    case "AssignmentPattern":
      return extractorOf(pattern.left, name);
    case "ArrayPattern":
      return pattern.elements.flatMap((element, at) =>
        through(element, (value) => (element?.type === "RestElement" ? [elementsOf(value).slice(at)] : membersOf(value, at))),
      )[0];
    case "ObjectPattern":
      return pattern.properties.flatMap((property) =>
        property.type === "Property" ? through(property.value, (value) => membersOf(value, identifierName(property.key))) : [],
      )[0];
    default:
      return undefined;
  }
}
