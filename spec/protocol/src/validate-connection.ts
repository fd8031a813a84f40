import { type EnumMember, type Program, walkPropertiesInherited } from "@typespec/compiler";
import { parameterLocation } from "./connections.ts";
import { connectionParameters } from "./decorators.ts";
import { reportDiagnostic } from "./lib.ts";

/** Checks that the parameters of a connection have a place, and that those in the path are the ones of the socket's path. */
export function checkConnection(program: Program, socket: EnumMember): void {
  const model = connectionParameters.get(program, socket);
  if (model === undefined) return;
  const inPath = new Set([...String(socket.value).matchAll(/\{([^}]+)\}/g)].map(([, name]) => name));
  for (const property of walkPropertiesInherited(model)) {
    const place = parameterLocation(program, property);
    if (place !== undefined && (place.in !== "path" || inPath.delete(place.wireName))) continue;
    reportDiagnostic(program, { code: "no-place", format: { socket: socket.name, parameter: property.name }, target: property });
  }
  for (const parameter of inPath) {
    reportDiagnostic(program, { code: "no-parameter", format: { socket: socket.name, parameter: parameter ?? "" }, target: socket });
  }
}
