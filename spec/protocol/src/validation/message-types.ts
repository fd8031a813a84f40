import type { Model, ModelProperty, Program, Type } from "@typespec/compiler";
import { walkPropertiesInherited } from "@typespec/compiler";
import { messages } from "../decorators.ts";
import { reportDiagnostic } from "../lib.ts";
import type { Existence } from "../newest-version.ts";
import { claimName, type NamesByProtocol, protocolOf } from "../protocol-of.ts";
import { propertyOf, type Tag, tagOf, tagProperty } from "../tags.ts";
import { RECEIVED, SENT, VisibleProperties } from "../visibility.ts";

/** Checks that a message has its own name. */
export function checkMessageType(program: Program, message: Model, types: NamesByProtocol, exists: Existence): void {
  const tag = checkTag(program, message, exists);
  const other = tag && claimName(program, types, tag.value, message);
  if (tag === undefined || other === undefined) return;
  reportDiagnostic(program, { code: "duplicate-type", format: { type: tag.value, other }, target: message });
}

/** Checks that an event has a name, and that clients can distinguish it from the other events with this name. */
export function checkEventType(program: Program, event: Model, others: Model[], exists: Existence): void {
  const tag = checkTag(program, event, exists);
  if (tag === undefined) return;
  const namesake = others.find((other) => {
    if (protocolOf(program, other) !== protocolOf(program, event)) return false;
    const known = tagOf(program, other);
    return known?.property === tag.property && (tag.property === null || known.value === tag.value) && !areDistinct(event, other);
  });
  others.push(event);
  if (namesake === undefined) return;
  reportDiagnostic(program, { code: "duplicate-type", format: { type: tag.value, other: namesake.name }, target: event });
}

function checkTag(program: Program, model: Model, exists: Existence): Tag | undefined {
  const name = tagProperty(program, model);
  const tag = name !== null && isHidden(program, model, name, exists) ? undefined : tagOf(program, model);
  if (tag === undefined) {
    reportDiagnostic(program, { code: "no-type-literal", format: { name: model.name, property: name ?? "type" }, target: model });
  }
  return tag;
}

/** Returns true if a message or event is sent without one of its properties. */
function isHidden(program: Program, model: Model, name: string, exists: Existence): boolean {
  const property = propertyOf(model, name);
  if (property === undefined || !exists(model)) return false;
  const visibility = messages.get(program, model) ? RECEIVED : SENT;
  return !exists(property) || !new VisibleProperties(program).has(property, visibility);
}

/** Returns true if one type has a required property that the other lacks, or if a required property has different literals. */
function areDistinct(one: Model, other: Model): boolean {
  const [left, right] = [requiredOf(one), requiredOf(other)];
  const lacks = (names: Map<string, ModelProperty>, model: Model) => {
    const known = new Set([...walkPropertiesInherited(model)].map(({ name }) => name));
    return [...names.keys()].some((name) => !known.has(name));
  };
  if (lacks(left, other) || lacks(right, one)) return true;
  return [...left].some(([name, { type }]) => {
    const [values, others] = [literalsOf(type), literalsOf(right.get(name)?.type)];
    return values !== undefined && others !== undefined && values.every((value) => !others.includes(value));
  });
}

function requiredOf(model: Model): Map<string, ModelProperty> {
  return new Map(
    [...walkPropertiesInherited(model)]
      .filter(({ optional }) => !optional)
      .map((property): [string, ModelProperty] => [property.name, property]),
  );
}

/** Returns the values of a literal, an enum, or a union of them; undefined for any other type. */
function literalsOf(type: Type | undefined): unknown[] | undefined {
  switch (type?.kind) {
    case "String":
    case "Number":
    case "Boolean":
      return [type.value];
    case "EnumMember":
      return [type.value ?? type.name];
    case "Enum":
      return [...type.members.values()].map((member) => member.value ?? member.name);
    case "Union": {
      const values = [...type.variants.values()].map((variant) => literalsOf(variant.type));
      return values.every((value) => value !== undefined) ? values.flat() : undefined;
    }
    default:
      return undefined;
  }
}
