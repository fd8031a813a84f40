import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { CORE_SCHEMAS, ENTERPRISE_SCHEMA } from "./attributes.ts";

/* What the gateway supports of SCIM, as RFC 7644 section 4 lets directories ask. Pure. */

/** A resource that describes the endpoints. */
interface Description {
  readonly id: string;
}

const NO = { supported: false };

export function serviceProviderConfig(baseUrl: string): object {
  return {
    schemas: [`${CORE_SCHEMAS}:ServiceProviderConfig`],
    patch: { supported: true },
    filter: { supported: true, maxResults: LIMITS.scimPage },
    bulk: { ...NO, maxOperations: 0, maxPayloadSize: 0 },
    changePassword: NO,
    sort: NO,
    etag: NO,
    authenticationSchemes: [{ type: "oauthbearertoken", name: "Bearer token", description: "The SCIM token of the provider." }],
    meta: { resourceType: "ServiceProviderConfig", location: `${baseUrl}/ServiceProviderConfig` },
  };
}

export function resourceTypes(baseUrl: string): Description[] {
  return ["User", "Group"].map((id) => ({
    schemas: [`${CORE_SCHEMAS}:ResourceType`],
    id,
    name: id,
    endpoint: `/${id}s`,
    schema: `${CORE_SCHEMAS}:${id}`,
    ...(id === "User" ? { schemaExtensions: [{ schema: ENTERPRISE_SCHEMA, required: false }] } : {}),
    meta: { resourceType: "ResourceType", location: `${baseUrl}/ResourceTypes/${id}` },
  }));
}

export function schemas(baseUrl: string): Description[] {
  const key = { required: true, uniqueness: "server" };
  const [texts, boolean] = [(...names: string[]) => names.map((name) => attribute(name)), { type: "boolean" }];
  const emails = [...texts("value", "type"), attribute("primary", boolean)];
  const user = [
    attribute("userName", key),
    attribute("displayName"),
    attribute("active", boolean),
    attribute("name", { type: "complex", subAttributes: texts("formatted", "givenName", "familyName") }),
    attribute("emails", { type: "complex", multiValued: true, subAttributes: emails }),
  ];
  const reference = [attribute("value"), attribute("$ref", { type: "reference", referenceTypes: ["User"] })];
  const members = attribute("members", { type: "complex", multiValued: true, subAttributes: reference });
  const manager = attribute("manager", { type: "complex", subAttributes: reference });
  return [
    { id: `${CORE_SCHEMAS}:User`, name: "User", attributes: user },
    { id: `${CORE_SCHEMAS}:Group`, name: "Group", attributes: [attribute("displayName", key), members] },
    {
      id: ENTERPRISE_SCHEMA,
      name: "EnterpriseUser",
      attributes: [...texts("employeeNumber", "department", "division", "organization"), manager],
    },
  ].map((schema) => ({
    schemas: [`${CORE_SCHEMAS}:Schema`],
    ...schema,
    meta: { resourceType: "Schema", location: `${baseUrl}/Schemas/${schema.id}` },
  }));
}

function attribute(name: string, traits: object = {}): object {
  const usual = { type: "string", multiValued: false, required: false, caseExact: false };
  return { name, ...usual, mutability: "readWrite", returned: "default", uniqueness: "none", ...traits };
}
