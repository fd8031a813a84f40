import { type ESTree, parseSync } from "rolldown/utils";

export type Node = ESTree.Node;

/** Source files, which are parsed when they are needed. */
export class Sources {
  /** By path. */
  readonly texts: ReadonlyMap<string, string>;
  readonly #files = new Map<string, SourceFile>();

  constructor(texts: ReadonlyMap<string, string>) {
    this.texts = texts;
  }

  /** Returns a file; an empty one if the path is not known. */
  file(path: string): SourceFile {
    const file = this.#files.get(path) ?? new SourceFile(path, this.texts.get(path) ?? "");
    this.#files.set(path, file);
    return file;
  }
}

/** A TypeScript file as a syntax tree. */
export class SourceFile {
  readonly path: string;
  readonly text: string;
  /** All nodes, each before its children. */
  readonly nodes: Node[] = [];
  readonly #parents = new Map<Node, Node>();

  constructor(path: string, text: string) {
    this.path = path;
    this.text = text;
    this.#add(parseSync(path, text).program);
  }

  /** Returns the nodes that contain a node, the innermost first. */
  ancestors(node: Node): Node[] {
    const parent = this.#parents.get(node);
    return parent === undefined ? [] : [parent, ...this.ancestors(parent)];
  }

  /** Returns the nodes within a node. */
  within({ start, end }: Node): Node[] {
    return this.nodes.filter((node) => node.start >= start && node.end <= end);
  }

  textOf({ start, end }: Node): string {
    return this.text.slice(start, end);
  }

  lineOf({ start }: Node): number {
    return this.text.slice(0, start).split("\n").length;
  }

  #add(node: Node): void {
    this.nodes.push(node);
    for (const value of Object.values(node)) this.#addChild(value, node);
  }

  #addChild(value: unknown, parent: Node): void {
    if (Array.isArray(value)) {
      for (const element of value) this.#addChild(element, parent);
    } else if (typeof value === "object" && value !== null && "type" in value) {
      this.#parents.set(value as Node, parent);
      this.#add(value as Node);
    }
  }
}

/** Returns the name of an identifier, or of the member that an expression accesses; undefined for other nodes. */
export function identifierName(node: Node | null | undefined): string | undefined {
  if (node?.type === "Identifier") return node.name;
  if (node?.type === "PrivateIdentifier") return `#${node.name}`;
  return node?.type === "MemberExpression" && !node.computed ? identifierName(node.property) : undefined;
}
