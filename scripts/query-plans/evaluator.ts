import { basename, dirname, join } from "node:path/posix";
import { identifierName, type Node, type SourceFile, type Sources } from "./source-file.ts";
import {
  Closure,
  combinations,
  distinct,
  elementsOf,
  extractorOf,
  type FunctionNode,
  force,
  isFunction,
  membersOf,
  type Scope,
  sqlOf,
  type Value,
} from "./values.ts";

const UNKNOWN: Value[] = [undefined];

/**
 * Computes the values that an expression can have, without running the program: it takes both branches of each condition, and gives a
 * parameter the arguments of all calls. It knows as much of the language as statements are built with.
 */
export class Evaluator {
  /** The strings and templates that were evaluated as parts of a template. */
  readonly embedded = new Set<Node>();
  readonly #sources: Sources;
  /** The expressions that are being evaluated, which ends recursion. */
  readonly #open = new Set<Node>();

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  /** Returns the values of an expression in each call of the innermost function around it. */
  valuesInCalls(node: Node, file: SourceFile): Value[] {
    const outside: Scope = { file, args: new Map() };
    const around = file.ancestors(node).find(isFunction);
    if (around === undefined) return this.values(node, outside);
    return distinct(this.#argumentsOf(around, outside).flatMap((args) => this.values(node, { file, args: new Map([[around, args]]) })));
  }

  values(node: Node | null | undefined, scope: Scope): Value[] {
    if (node == null || this.#open.has(node)) return UNKNOWN;
    if (this.#open.size > 0) this.embedded.add(node);
    this.#open.add(node);
    const values = distinct(this.#evaluate(node, scope));
    this.#open.delete(node);
    return values.length === 0 ? UNKNOWN : values;
  }

  #evaluate(node: Node, scope: Scope): Value[] {
    const of = (child: Node | null | undefined) => this.values(child, scope);
    if (isFunction(node)) return [new Closure(node, scope)];
    switch (node.type) {
      case "Literal":
        return typeof node.value === "string" || typeof node.value === "number" ? [node.value] : UNKNOWN;
      case "TemplateLiteral": {
        const raw = node.quasis.map(({ value }) => value.cooked ?? "");
        // An expression that occurs twice has the same value both times.
        const texts = node.expressions.map((expression) => scope.file.textOf(expression));
        const choices = node.expressions.map((expression, at) => (texts.indexOf(texts[at] ?? "") < at ? UNKNOWN : of(expression)));
        return combinations(choices).map((row) => String.raw({ raw }, ...texts.map((text) => sqlOf(row[texts.indexOf(text)]))));
      }
      case "Identifier":
        return this.#variable(node.name, scope.file.ancestors(node), scope);
      case "ParenthesizedExpression":
      case "TSAsExpression":
      case "TSSatisfiesExpression":
        return of(node.expression);
      case "ConditionalExpression":
        return [...of(node.consequent), ...of(node.alternate)];
      case "BinaryExpression":
        return /^[-+*]$/.test(node.operator)
          ? combinations([of(node.left), of(node.right)]).map((pair) => compute(node.operator, pair))
          : UNKNOWN;
      case "ArrayExpression":
        return this.#lists(node.elements, scope);
      case "ObjectExpression": {
        const properties = node.properties.filter((property) => property.type === "Property");
        return [new Map(properties.map(({ key, value }) => [identifierName(key) ?? "", () => of(value)]))];
      }
      case "MemberExpression": {
        const imported = node.object.type === "Identifier" ? this.#imported(node.object.name, scope.file, identifierName(node)) : undefined;
        const keys = node.computed ? of(node.property) : [identifierName(node)];
        return imported ?? combinations([of(node.object), keys]).flatMap(([object, key]) => membersOf(object, key).flatMap(force));
      }
      case "CallExpression":
        return this.#call(node, scope);
      default:
        return UNKNOWN;
    }
  }

  /** Evaluates the elements of an array, or the arguments of a call. */
  #lists(nodes: readonly (Node | null)[], scope: Scope): Value[][] {
    const parts = nodes.map((node) =>
      node?.type === "SpreadElement" ? this.values(node.argument, scope).map(elementsOf) : [[() => this.values(node, scope)]],
    );
    return combinations(parts).map((row) => row.flatMap(elementsOf));
  }

  #call({ callee, arguments: args }: Call, scope: Scope): Value[] {
    const method = identifierName(callee) ?? "";
    if (scope.file.textOf(callee) === "Object.entries")
      return this.values(args[0], scope).map((map) => (map instanceof Map ? [...map] : undefined));
    if (callee.type !== "MemberExpression" || !["join", "map", "flatMap", "filter", "repeat"].includes(method)) {
      const functions = this.values(callee, scope).filter((value) => value instanceof Closure);
      return functions.flatMap((closure) => this.#lists(args, scope).flatMap((list) => this.#results(closure, list)));
    }
    return combinations([this.values(callee.object, scope), this.values(args[0], scope)]).flatMap(([object, argument]): Value[] => {
      if (method === "repeat") return [sqlOf(object).repeat(Number(argument ?? 1))];
      if (method === "join")
        return combinations(elementsOf(object).map(force)).map((row) => row.map(sqlOf).join(args.length === 0 ? "," : sqlOf(argument)));
      if (method === "filter") return [object];
      const results = elementsOf(object).map((element) => () => this.#results(argument, [element]));
      return method === "map" ? [results] : combinations(results.map(force)).map((row) => row.flatMap(elementsOf));
    });
  }

  #results(closure: Value, args: readonly Value[]): Value[] {
    if (!(closure instanceof Closure) || closure.node.body === null) return UNKNOWN;
    const { node } = closure;
    const { file } = closure.scope;
    const scope = { file, args: new Map([...closure.scope.args, [node, args]]) };
    if (closure.node.body.type !== "BlockStatement") return this.values(node.body, scope);
    const isOwn = (inner: Node) => file.ancestors(inner).find(isFunction) === node;
    return file
      .within(node)
      .flatMap((inner) => (inner.type === "ReturnStatement" && isOwn(inner) ? this.values(inner.argument, scope) : []));
  }

  /** @param blocks the nodes in which the variable may be declared, the innermost first */
  #variable(name: string, blocks: readonly Node[], scope: Scope): Value[] {
    for (const block of blocks) {
      const values = isFunction(block) ? this.#parameter(name, block, scope) : this.#declared(name, block, scope);
      if (values !== undefined) return values;
    }
    return this.#imported(name, scope.file) ?? UNKNOWN;
  }

  #declared(name: string, block: Node, scope: Scope): Value[] | undefined {
    if (block.type === "ForOfStatement" && block.left.type === "VariableDeclaration") {
      const extract = extractorOf(block.left.declarations[0]?.id ?? null, name);
      return extract && this.values(block.right, scope).flatMap(elementsOf).flatMap(extract);
    }
    if (block.type !== "Program" && block.type !== "BlockStatement") return undefined;
    for (const statement of block.body) {
      const declaration = statement.type === "ExportNamedDeclaration" ? statement.declaration : statement;
      if (declaration?.type === "FunctionDeclaration" && declaration.id?.name === name) return [new Closure(declaration, scope)];
      for (const { id, init } of declaration?.type === "VariableDeclaration" ? declaration.declarations : []) {
        const extract = extractorOf(id, name);
        if (extract !== undefined)
          return this.values(init, scope)
            .flatMap(extract)
            .flatMap((value) => this.#withPushed(value, name, block, scope));
      }
    }
    return undefined;
  }

  /** Returns an array as it is, and after each single `push`. Further conditions would only give the planner more choice. */
  #withPushed(value: Value, name: string, block: Node, scope: Scope): Value[] {
    if (!Array.isArray(value)) return [value];
    const pushes = callsByName("push", scope.file.within(block)).filter(({ callee }) => scope.file.textOf(callee) === `${name}.push`);
    return [value, ...pushes.flatMap((push) => this.#lists(push.arguments, scope)).map((pushed) => [...value, ...pushed])];
  }

  #parameter(name: string, node: FunctionNode, scope: Scope): Value[] | undefined {
    for (const [at, param] of node.params.entries()) {
      const extract = extractorOf(param.type === "RestElement" ? param.argument : param, name);
      if (extract === undefined) continue;
      const bound = scope.args.get(node);
      return (bound === undefined ? this.#argumentsOf(node, scope) : [bound]).flatMap((args) => {
        if (param.type === "RestElement") return extract(args.slice(at));
        return (at >= args.length && param.type === "AssignmentPattern" ? this.values(param.right, scope) : [args[at]]).flatMap(extract);
      });
    }
    return undefined;
  }

  /** Returns the arguments of each call of a function. */
  #argumentsOf(node: FunctionNode, scope: Scope): Value[][] {
    const [parent] = scope.file.ancestors(node);
    if (
      parent?.type === "CallExpression" &&
      parent.callee.type === "MemberExpression" &&
      /^(map|flatMap)$/.test(identifierName(parent.callee) ?? "")
    ) {
      return this.values(parent.callee.object, scope).flatMap((list) => elementsOf(list).map((element) => [element]));
    }
    const calls = callersOf(node, scope.file, this.#sources).flatMap(({ file, call }) =>
      this.#lists(call.arguments, { file, args: new Map() }),
    );
    return calls.length === 0 ? [node.params.map(() => undefined)] : calls;
  }

  /** Returns the values of an imported variable, or with `member` those of a member of an imported module. */
  #imported(name: string, file: SourceFile, member?: string): Value[] | undefined {
    for (const node of file.nodes) {
      if (node.type !== "ImportDeclaration") continue;
      const found = node.specifiers.find(({ local }) => local.name === name);
      if (found === undefined || (found.type === "ImportNamespaceSpecifier") !== (member !== undefined)) continue;
      const source = this.#sources.file(join(dirname(file.path), node.source.value));
      const exported = member ?? (found.type === "ImportSpecifier" ? identifierName(found.imported) : undefined);
      return this.#variable(exported ?? "", source.nodes.slice(0, 1), { file: source, args: new Map() });
    }
    return undefined;
  }
}

function compute(operator: string, [left, right]: readonly Value[]): Value {
  if (typeof left === "number" && typeof right === "number") return { "+": left + right, "-": left - right, "*": left * right }[operator];
  return typeof left === "string" || typeof right === "string" ? sqlOf(left) + sqlOf(right) : undefined;
}

type Call = Extract<Node, { type: "CallExpression" }>;

/** Returns the calls of functions or methods with a name. */
function callsByName(name: string, nodes: readonly Node[]): Call[] {
  return nodes.filter((node): node is Call => node.type === "CallExpression" && identifierName(node.callee) === name);
}

/**
 * Returns the calls of a function, without knowing types: those by its name in its own file and in files that import that one, and those on an
 * object that is named after its class.
 */
function callersOf(node: FunctionNode, home: SourceFile, sources: Sources): { file: SourceFile; call: Call }[] {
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
