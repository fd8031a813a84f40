import type { OperationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { resolved } from "../../../spec/protocol/src/emit/discriminator.ts";
import { operationError } from "../spec-error.ts";

/** The method of an SDK that repeats a read until its work has ended or needs a person. */
export interface Wait {
  readonly name: string;
  readonly doc: string;
  readonly property: string;
  readonly final: readonly string[];
  readonly needsPerson: readonly string[];
}

/** Returns the wait for an operation: `read` → `wait`, `readRun` → `waitForRun`. Undefined without `@longRunning`. */
export function waitOf(protocol: ProtocolModel, operation: OperationModel): Wait | undefined {
  if (operation.longRunning === undefined) return undefined;
  const { property, final, needsPerson } = operation.longRunning;
  const name = operation.name.replace(/^read(?=.)/, "waitFor").replace(/^read$/, "wait");
  const doc = `Repeats \`GET ${operation.path}\` until the work has ended, and returns it.\n\n${endsText(protocol, operation)}`;
  return { name, doc, property, final, needsPerson };
}

/** Describes when the work of an operation has ended, and when it needs a person. Empty without `@longRunning`. */
export function endsText(protocol: ProtocolModel, operation: OperationModel): string {
  if (operation.longRunning === undefined) return "";
  const { property, final, needsPerson } = operation.longRunning;
  const isOneOf = (states: readonly string[]) => `\`${property}\` is \`${states.join("`, `").replace(/, (?=[^,]*$)/, " or ")}\``;
  const conditions = [
    ...(needsPerson.length > 0 ? [isOneOf(needsPerson)] : []),
    ...("needsPerson" in fieldsOf(protocol, operation) ? ["`needsPerson` is true"] : []),
  ];
  const forPerson = conditions.length > 0 ? `\nA wait also ends for a person, if ${conditions.join(" or ")}.` : "";
  return `The work has ended if ${isOneOf(final)}.${forPerson}`;
}

/** @throws SpecError unless `@longRunning` is on a read, and has each state once. A forgotten final state would make waits endless. */
export function checkWait(protocol: ProtocolModel, operation: OperationModel): void {
  if (operation.longRunning === undefined) return;
  const { property, running, needsPerson, final } = operation.longRunning;
  const field = fieldsOf(protocol, operation)[property];
  const states = field && resolved(protocol, field).enum;
  if (operation.method !== "GET" || !operation.name.startsWith("read") || states === undefined)
    throw operationError(operation, `has @longRunning, so it must be a GET named read…, and return an enum as ${property}.`);
  if ([...running, ...needsPerson, ...final].sort().join() !== states.toSorted().join())
    throw operationError(operation, `must name each of these states once in @longRunning, and no others: ${states.join(", ")}.`);
}

function fieldsOf(protocol: ProtocolModel, { responses }: OperationModel) {
  return resolved(protocol, responses[0]?.content["application/json"] ?? {}).properties ?? {};
}
