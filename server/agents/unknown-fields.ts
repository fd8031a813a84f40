import { AgentsFile } from "../../generated/gateway/file-shapes.ts";
import { unknownFields } from "../../generated/runtime/shape.ts";
import { unknownNameProblem } from "../../packages/strings/unknown-name.ts";

/** A field that the spec does not define. */
export interface UnknownField {
  /** Path within the entry, for example `pricing/inputToken`. */
  readonly field: string;
  /** Description, to follow the path. */
  readonly problem: string;
}

/** Returns the unknown fields of a catalogue entry, at any depth. Empty if its runtime is unknown. */
export function unknownFieldsOf(entry: unknown): UnknownField[] {
  return [...unknownFields(entry, AgentsFile.values ?? {})].map(({ parents, name, known }) => ({
    field: [...parents, name].join("/"),
    problem: unknownNameProblem(name, known),
  }));
}

/** Describes an unknown field of an entry for the operator. */
export function describeUnknownField(agentType: string, { field, problem }: UnknownField): string {
  return `"${agentType}": ${field} ${problem}.`;
}
