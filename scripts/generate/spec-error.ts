import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Node } from "@typespec/compiler/ast";
import { filesBelow } from "./files.ts";

/** A mistake in the spec that an emitter has found. */
export class SpecError extends Error {
  /** Name of the declaration with the mistake, such as `Session`, or `Sessions.list` for a member. */
  readonly declaration: string;

  constructor(declaration: string, message: string) {
    super(message);
    this.declaration = declaration;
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
    const places = await declarationPositions(root, error.declaration);
    return places.length === 0 ? error.message : `${places.join(" or ")} - error: ${error.message}`;
  }
  return error.name === "Error" ? error.message : (error.stack ?? error.message);
}

/** Returns where a name is declared, in the form of the compiler's messages. Both programs of the spec may have it. */
async function declarationPositions(root: string, declaration: string): Promise<string[]> {
  const { createSourceFile } = await import("@typespec/compiler");
  const { parse, visitChildren, SyntaxKind } = await import("@typespec/compiler/ast");
  const paths = filesBelow(root, "spec").filter((path) => path.endsWith(".tsp") && !path.startsWith("spec/protocol/"));
  return paths.flatMap((path) => {
    const file = createSourceFile(readFileSync(join(root, path), "utf8"), path);
    const places: string[] = [];
    const visit = (node: Node, prefix: string): void => {
      if (node.kind === SyntaxKind.NamespaceStatement) visitChildren(node, (child) => visit(child, prefix));
      else if ("id" in node && node.id?.kind === SyntaxKind.Identifier) {
        const name = prefix + node.id.sv;
        const { line, character } = file.getLineAndCharacterOfPosition(node.id.pos);
        if (name === declaration) places.push(`${path}:${line + 1}:${character + 1}`);
        else if (declaration.startsWith(`${name}.`)) visitChildren(node, (child) => visit(child, `${name}.`));
      }
    };
    for (const statement of parse(file).statements) visit(statement, "");
    return places;
  });
}
