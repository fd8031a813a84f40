import { MCP_SCOPES } from "../../../generated/gateway/mcp-tools.ts";
import { PATHS } from "../../../generated/gateway/paths.ts";
import { AUTH_PATH, CONSENT_PAGE, GRANT_TYPES, issuerUrl, KEYS_PATH, mcpResource, OAUTH_PATHS } from "../../identity/provider/protocol.ts";

/** The issuers of a gateway's tokens: its own accounts, or external ones with the scopes that a sign-in requests. */
export type McpIssuers = "builtin" | { readonly urls: readonly string[]; readonly scope: string };

/** Returns the documents by which a client of MCP finds the sign-in, by their paths. Pure. */
export function discoveryDocuments(gatewayUrl: string, issuers: McpIssuers): Map<string, object> {
  const isOwn = issuers === "builtin";
  const prefix = new URL(gatewayUrl).pathname.replace(/\/$/, "");
  // Clients insert the name between host and path, so behind a path prefix they ask at the root of the host.
  const at = (name: string, path: string, document: object) =>
    ["", path, prefix + path].map((suffix): [string, object] => [`/.well-known/${name}${suffix}`, document]);
  const ofResource = at("oauth-protected-resource", PATHS["Mcp.send"], {
    resource: mcpResource(gatewayUrl),
    resource_name: "Diminuendo",
    authorization_servers: isOwn ? [issuerUrl(gatewayUrl)] : issuers.urls,
    scopes_supported: isOwn ? MCP_SCOPES : issuers.scope.split(/\s+/),
    bearer_methods_supported: ["header"],
  });
  if (!isOwn) return new Map(ofResource);
  const server = serverMetadata(gatewayUrl);
  // The only address below a path prefix that clients try. They require these fields there, although nobody gets an ID token.
  const asOpenId = { ...server, subject_types_supported: ["public"], id_token_signing_alg_values_supported: ["EdDSA"] };
  return new Map([
    ...ofResource,
    ...at("oauth-authorization-server", AUTH_PATH, server),
    [`${AUTH_PATH}/.well-known/openid-configuration`, asOpenId],
  ]);
}

function serverMetadata(gatewayUrl: string): object {
  const issuer = issuerUrl(gatewayUrl);
  return {
    issuer,
    authorization_endpoint: gatewayUrl + CONSENT_PAGE,
    token_endpoint: issuer + OAUTH_PATHS.token,
    registration_endpoint: issuer + OAUTH_PATHS.registration,
    revocation_endpoint: issuer + OAUTH_PATHS.revocation,
    jwks_uri: issuer + KEYS_PATH,
    scopes_supported: MCP_SCOPES,
    response_types_supported: ["code"],
    response_modes_supported: ["query"],
    grant_types_supported: GRANT_TYPES,
    token_endpoint_auth_methods_supported: ["none"],
    revocation_endpoint_auth_methods_supported: ["none"],
    code_challenge_methods_supported: ["S256"],
    authorization_response_iss_parameter_supported: true,
    client_id_metadata_document_supported: true,
  };
}
