import { isArrayModelType, type Model, type ModelProperty, type Program, type Type } from "@typespec/compiler";
import { isVisible, Visibility } from "@typespec/http";

/** Properties that servers send: those of a response. */
export const SENT = Visibility.Read;
/** Properties that clients send: those of the body of a `PUT` request, which creates or updates. */
export const RECEIVED = Visibility.Create | Visibility.Update;

/** Decides which types have other properties when a client sends them than when the server does. */
export class VisibleProperties {
  readonly #program: Program;
  readonly #different = new Map<Visibility, Map<Type, boolean>>();

  constructor(program: Program) {
    this.#program = program;
  }

  has(property: ModelProperty, visibility: Visibility): boolean {
    return isVisible(this.#program, property, visibility);
  }

  /** Returns true for optional properties, and for all in a `PATCH` request that may omit any. */
  isOptional(property: ModelProperty, visibility: Visibility): boolean {
    return property.optional || (visibility & Visibility.Patch) !== 0;
  }

  /** Returns true if a type, or one that it contains, differs from the type that servers send. */
  differs(type: Type, visibility: Visibility): boolean {
    if (visibility === SENT) return false;
    const known = this.#different.get(visibility) ?? new Map<Type, boolean>();
    this.#different.set(visibility, known);
    const result = known.get(type) ?? this.#reachesDifference(type, visibility, new Set());
    known.set(type, result);
    return result;
  }

  #reachesDifference(type: Type, visibility: Visibility, seen: Set<Type>): boolean {
    if (seen.has(type)) return false;
    seen.add(type);
    const isOther = (property: ModelProperty) =>
      this.has(property, visibility) !== this.has(property, SENT) || this.isOptional(property, visibility) !== property.optional;
    if (type.kind === "Model" && !isArrayModelType(type) && [...type.properties.values()].some(isOther)) return true;
    return partsOf(type).some((part) => this.#reachesDifference(part, visibility, seen));
  }
}

function partsOf(type: Type): Type[] {
  switch (type.kind) {
    case "Model":
      return [...[...type.properties.values()].map((property) => property.type), ...indexed(type), ...type.derivedModels];
    case "ModelProperty":
    case "UnionVariant":
      return [type.type];
    case "Union":
      return [...type.variants.values()].map((variant) => variant.type);
    case "Tuple":
      return type.values;
    default:
      return [];
  }
}

function indexed({ indexer, baseModel }: Model): Type[] {
  return [...(indexer === undefined ? [] : [indexer.value]), ...(baseModel === undefined ? [] : [baseModel])];
}
