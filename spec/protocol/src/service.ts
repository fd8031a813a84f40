import {
  getDoc,
  getExamples,
  getService,
  type Model,
  type ModelProperty,
  type Namespace,
  navigateTypesInNamespace,
  type Program,
  serializeValueAsJson,
  type Type,
} from "@typespec/compiler";
import { getAuthentication, getServers, type HttpAuth, type OAuth2Flow } from "@typespec/http";
import type { SecurityScheme } from "./emit/asyncapi.ts";
import type { DocumentHead, Examples, ServerVariable } from "./emit/document.ts";
import { definitionName } from "./json-schema.ts";
import { jsonValue } from "./json-value.ts";
import { reportDiagnostic } from "./lib.ts";
import type { ProtocolModel } from "./model.ts";

/** Default address of a service without `@server`. */
const LOCAL = { url: "http://localhost" };

/** Returns the metadata of a service: its title from `@service`, and its addresses from `@server`. */
export function documentHead(program: Program, namespace: Namespace, protocol: ProtocolModel): DocumentHead {
  const servers = (getServers(program, namespace) ?? []).map(({ url, description, parameters }) => ({
    url,
    ...(description === undefined ? {} : { description }),
    ...(parameters.size === 0 ? {} : { variables: variablesOf(program, parameters) }),
  }));
  return {
    info: { title: getService(program, namespace)?.title ?? protocol.name, version: String(protocol.version) },
    servers: servers.length > 0 ? servers : [LOCAL],
  };
}

function variablesOf(program: Program, parameters: ReadonlyMap<string, ModelProperty>): Record<string, ServerVariable> {
  return Object.fromEntries(
    [...parameters].map(([name, property]) => {
      const description = getDoc(program, property);
      const values = literalValues(property.type);
      const given = property.defaultValue === undefined ? values[0] : serializeValueAsJson(program, property.defaultValue, property);
      return [
        name,
        {
          default: String(given ?? ""),
          ...(description === undefined ? {} : { description }),
          ...(values.length === 0 ? {} : { enum: values }),
        },
      ];
    }),
  );
}

/** Returns the values of a type that consists of literals; none if it has others. */
function literalValues(type: Type): string[] {
  if (type.kind === "String") return [type.value];
  if (type.kind === "EnumMember") return [String(type.value ?? type.name)];
  const parts =
    type.kind === "Union" ? [...type.variants.values()].map((variant) => variant.type) : type.kind === "Enum" ? type.members.values() : [];
  const values = [...parts].map(literalValues);
  return values.every(({ length }) => length > 0) ? values.flat() : [];
}

/** Returns the authentication schemes from `@useAuth` that a WebSocket upgrade can use. */
export function securityOf(program: Program, namespace: Namespace): Record<string, SecurityScheme> {
  const schemes = getAuthentication(program, namespace)?.options.flatMap((option) => option.schemes) ?? [];
  return Object.fromEntries(schemes.flatMap((scheme) => securityScheme(scheme).map((written) => [scheme.id, written])));
}

function securityScheme(auth: HttpAuth): SecurityScheme[] {
  const description = auth.description === undefined ? {} : { description: auth.description };
  if (auth.type === "http") return [{ type: "http", scheme: auth.scheme, ...description }];
  if (auth.type === "apiKey") return [{ type: "httpApiKey", name: auth.name, in: auth.in, ...description }];
  if (auth.type === "oauth2") return [{ type: "oauth2", flows: Object.fromEntries(auth.flows.map(oauthFlow)), ...description }];
  if (auth.type === "openIdConnect") return [{ type: "openIdConnect", openIdConnectUrl: auth.openIdConnectUrl, ...description }];
  return [];
}

/** Returns a flow with the field names of AsyncAPI. TypeSpec calls the address of the tokens `authorizationUrl` in the flow `password`. */
function oauthFlow({ type, scopes, refreshUrl, ...urls }: OAuth2Flow): [string, object] {
  const addresses = type === "password" && "authorizationUrl" in urls ? { tokenUrl: urls.authorizationUrl } : urls;
  const availableScopes = Object.fromEntries(scopes.map(({ value, description = "" }) => [value, description]));
  return [type, { ...addresses, ...(refreshUrl === undefined ? {} : { refreshUrl }), availableScopes }];
}

/** Returns the first `@example` of each type. */
export function examplesOf(program: Program, namespace: Namespace): Examples {
  const found = new Map<string, unknown>();
  navigateTypesInNamespace(namespace, {
    model: (model: Model) => {
      const name = definitionName(model);
      const [example] = getExamples(program, model);
      if (name === undefined || example === undefined) return;
      try {
        found.set(name, jsonValue(program, example.value, model));
      } catch (error) {
        const reason = error instanceof Error ? error.message : String(error);
        reportDiagnostic(program, { code: "unsupported-value", format: { name, reason }, target: model });
      }
    },
  });
  return found;
}
