import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { Expected, Kind, Surface } from "./case.ts";
import { type ValueField, ValueFields } from "./value-fields.ts";
import { atLimit, breaking, ofWrongType, type Trial } from "./values.ts";

const SURFACE_CODES: Readonly<Record<Surface, SurfaceCodes>> = {
  ws: { invalid: "INVALID_MESSAGE", tooLarge: "INVALID_MESSAGE", illFormed: "INVALID_JSON", number: "none" },
  acp: { invalid: "INVALID_MESSAGE", tooLarge: "INVALID_MESSAGE", illFormed: "INVALID_JSON", number: "rpcCode" },
  "gateway-rest": { invalid: "INVALID_MESSAGE", tooLarge: "INVALID_MESSAGE", illFormed: "INVALID_JSON", number: "status" },
  stream: { invalid: "INVALID_REQUEST", tooLarge: "TOO_LARGE", number: "rpcCode" },
  "concordance-rest": { invalid: "INVALID_REQUEST", tooLarge: "TOO_LARGE", number: "status" },
};

/** Codes of requests that were not processed, and thus not accepted. */
const NOT_ACCEPTED = [
  ["INVALID_JSON", "INVALID_MESSAGE", "INVALID_REQUEST", "INVALID_CALL", "METHOD_NOT_FOUND"],
  ["MESSAGE_TOO_LARGE", "TOO_LARGE", "RATE_LIMITED", "OVERLOADED"],
  ["UNAUTHENTICATED", "UNAUTHORIZED", "FORBIDDEN", "READ_ONLY"],
  ["CONFIG_UNAVAILABLE", "NO_LEADER", "STORAGE_FAILED", "SHUTTING_DOWN", "INTERNAL"],
].flat();

/** A value in which one field violates a constraint, or is just valid. */
export interface Attempt {
  field: string;
  kind: Kind;
  value: unknown;
  /** JSON Pointers. An error must name one of them. */
  pointers: string[];
  /** True if it contains an unpaired surrogate, which JSON can escape but UTF-8 cannot encode. */
  isIllFormed: boolean;
}

/** Returns all attempts for a value: each constraint of each field violated once, and each field at its limits. */
export function attempts(protocol: ProtocolModel, schema: JsonSchema, base: unknown): Attempt[] {
  const { places, exclusions } = new ValueFields(protocol, schema, base);
  return [
    ...places.flatMap(attemptsAt),
    ...exclusions.map(
      ({ field, pointer, value }): Attempt => ({ field, kind: "not-together", value, pointers: [pointer], isIllFormed: false }),
    ),
  ];
}

function attemptsAt(place: ValueField): Attempt[] {
  const { field, pointer, union, schemas, isNullable, isRequired, item } = place;
  const pointers = union === null ? [pointer] : [pointer, union];
  const trials: Trial[] = [
    ...ofWrongType(schemas, isNullable),
    ...schemas.flatMap((schema) => [...breaking(schema, item), ...atLimit(schema, item)]),
  ];
  const missing: Attempt[] = isRequired ? [{ field, kind: "missing", value: place.without(), pointers, isIllFormed: false }] : [];
  const attempt = ({ kind, value }: Trial): Attempt => {
    const isIllFormed = typeof value === "string" && !value.isWellFormed();
    return { field, kind, value: place.put(value), pointers, isIllFormed };
  };
  return [...missing, ...trials.map(attempt)];
}

/** Error codes of a surface: for an invalid request, and for a value whose JSON is too large. */
interface SurfaceCodes {
  invalid: string;
  tooLarge: string;
  /** Code for an unpaired surrogate, if it does not concern a field. */
  illFormed?: string;
  /** Location of the error number. */
  number: "none" | "status" | "rpcCode";
}

/** Returns the result that the contract requires for an attempt. */
export function expectedResult(
  protocol: ProtocolModel,
  surface: Surface,
  attempt: Pick<Attempt, "kind" | "pointers" | "isIllFormed">,
): Expected {
  const { kind, pointers, isIllFormed } = attempt;
  const { invalid, tooLarge, illFormed, number } = SURFACE_CODES[surface];
  if (kind === "at-limit") return { verdict: "accepted", notWith: NOT_ACCEPTED };
  const isUnreadable = isIllFormed && illFormed !== undefined;
  const code = isUnreadable ? illFormed : kind === "too-large-as-json" ? tooLarge : invalid;
  const known = protocol.errorCodes.find(({ name }) => name === code);
  if (known === undefined) throw new Error(`${protocol.name} has no error code ${code}.`);
  return { verdict: "refused", code, number: number === "none" ? null : known[number], paths: isUnreadable ? [] : pointers };
}

/** Numbers the cases of each field and kind, so that their ids are stable. */
export class CaseIds {
  readonly #used = new Map<string, number>();

  next(surface: Surface, target: string, field: string, kind: Kind): string {
    const name = `${surface} ${target} ${field} ${kind}`;
    const count = (this.#used.get(name) ?? 0) + 1;
    this.#used.set(name, count);
    return count === 1 ? name : `${name} ${count}`;
  }
}
