import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Node } from "@typespec/compiler/ast";
import { filesBelow } from "./files.ts";

/** The last member of a name, or the suffix that `@visibility` adds to a type. */
const SUFFIX = /(\.[^.]*|Create|Or|Update|Delete|Query)$/;

/** A mistake in the spec that an emitter has found. */
export class SpecError extends Error {
  /** Names of the declarations with the mistake, such as `Session`, or `Sessions.list` for a member. */
  readonly declarations: readonly string[];

  constructor(declarations: string | readonly string[], message: string) {
    super(message);
    this.declarations = [declarations].flat();
  }
}

/** Returns the error for a mistake in an endpoint. */
export function operationError({ resource, name }: { resource: string; name: string }, message: string): SpecError {
  const declaration = resource === "" ? name : `${resource}.${name}`;
  return new SpecError(declaration, `${declaration} ${message}`);
}

/**
 * Returns the text that shows the author of the spec why generating has failed. Only a defect of the generator itself, such as a
 * `TypeError`, has a stack trace.
 */
export async function describeFailure(root: string, error: unknown): Promise<string> {
  if (!(error instanceof Error)) return String(error);
  if (error instanceof SpecError) {
    const places = await declarationPositions(root, error.declarations);
    return places.length === 0 ? error.message : `${places.join(" or ")} - error: ${error.message}`;
  }
  return error.name === "Error" ? error.message : (error.stack ?? error.message);
}

/**
 * Returns where names are declared, in the form of the compiler's messages. Both programs of the spec may have a name. For a member that is
 * inherited or renamed, it is the position of its owner.
 */
async function declarationPositions(root: string, declarations: readonly string[]): Promise<string[]> {
  const { createSourceFile } = await import("@typespec/compiler");
  const { parse, visitChildren, SyntaxKind } = await import("@typespec/compiler/ast");
  const places = new Map<string, string[]>();
  for (const path of filesBelow(root, "spec").filter((one) => one.endsWith(".tsp") && !one.startsWith("spec/protocol/"))) {
    const file = createSourceFile(readFileSync(join(root, path), "utf8"), path);
    const visit = (node: Node, prefix: string): void => {
      const declares = node.kind !== SyntaxKind.NamespaceStatement && node.kind !== SyntaxKind.MemberExpression;
      if (declares && "id" in node && node.id?.kind === SyntaxKind.Identifier) {
        const name = prefix + node.id.sv;
        const { line, character } = file.getLineAndCharacterOfPosition(node.id.pos);
        places.set(name, [...(places.get(name) ?? []), `${path}:${line + 1}:${character + 1}`]);
        visitChildren(node, (child) => visit(child, `${name}.`));
      } else visitChildren(node, (child) => visit(child, prefix));
    };
    for (const statement of parse(file).statements) visit(statement, "");
  }
  const nearest = (name: string): string[] => places.get(name) ?? (SUFFIX.test(name) ? nearest(name.replace(SUFFIX, "")) : []);
  return [...new Set(declarations.flatMap(nearest))];
}
