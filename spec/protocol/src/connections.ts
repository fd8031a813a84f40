import { type EnumMember, type ModelProperty, type Program, walkPropertiesInherited } from "@typespec/compiler";
import { getHeaderFieldName, getPathParamName, getQueryParamName, isHeader } from "@typespec/http";
import { connectionParameters } from "./decorators.ts";
import { docOf } from "./docs.ts";
import type { SchemaWriter } from "./json-schema.ts";
import type { ParameterModel } from "./model.ts";

/** Returns the parameters of connections to a socket; undefined if it has none. */
export function socketParameters(program: Program, schemas: SchemaWriter, socket: EnumMember): ParameterModel[] | undefined {
  const model = connectionParameters.get(program, socket);
  if (model === undefined) return undefined;
  return [...walkPropertiesInherited(model)].flatMap((property) => {
    const place = parameterLocation(program, property);
    if (place === undefined) return [];
    return {
      name: property.name,
      ...place,
      required: !property.optional,
      schema: schemas.propertySchema(property),
      doc: docOf(program, property),
    };
  });
}

/** Returns the place of a parameter in the request; undefined if it has none. */
export function parameterLocation(program: Program, property: ModelProperty): Pick<ParameterModel, "in" | "wireName"> | undefined {
  const path = getPathParamName(program, property);
  if (path !== undefined) return { in: "path", wireName: path };
  const query = getQueryParamName(program, property);
  if (query !== undefined) return { in: "query", wireName: query };
  return isHeader(program, property) ? { in: "header", wireName: getHeaderFieldName(program, property).toLowerCase() } : undefined;
}
