import { OperatorProxyError } from "../../../../packages/network/operator-proxy.ts";
import { UNKNOWN_AUTHORITY } from "../../../../packages/network/tls-errors.ts";
import { type GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { HostNotPermittedError, REQUEST_MS, restrictedFetch } from "../../../core/security/restricted-fetch.ts";
import { parsedRecord } from "../../../core/util/json.ts";
import type { ProviderEndpoints } from "../../provider/protocol.ts";

/** A provider as its administrator has described it. */
export interface ProviderClient {
  readonly issuer: string;
  readonly clientId: string;
  readonly clientSecret: string;
  readonly redirectUrl: string;
}

/** A code that no provider has issued. The error indicates whether client ID and secret are right. */
const NO_CODE = "diminuendo-checks-the-client";
const WRONG_CLIENT = new Set(["invalid_client", "unauthorized_client"]);

/**
 * Finds the endpoints of a provider by OpenID Connect Discovery, and checks that it accepts the client.
 *
 * @param networks private networks in which providers may be
 * @throws GatewayError INVALID_MESSAGE with the field that is wrong
 */
export async function checkProvider(client: ProviderClient, networks: readonly string[]): Promise<ProviderEndpoints> {
  const address = `${client.issuer.replace(/\/$/, "")}/.well-known/openid-configuration`;
  const send = restrictedFetch(networks);
  const { status, body } = await request(send, address);
  if (status !== 200) throw wrongIssuer(`Its configuration at ${address} has the status ${status}.`);
  if (body["issuer"] !== client.issuer) throw wrongIssuer(`It calls itself ${JSON.stringify(body["issuer"] ?? null)}: use exactly this.`);
  const methods = (body["token_endpoint_auth_methods_supported"] as readonly unknown[] | undefined) ?? ["client_secret_basic"];
  const authentication = (["client_secret_basic", "client_secret_post"] as const).find((method) => methods.includes(method));
  if (authentication === undefined) throw wrongIssuer("It does not accept a client secret.");
  const endpoints: ProviderEndpoints = {
    authorization: endpoint(body, "authorization_endpoint"),
    token: endpoint(body, "token_endpoint"),
    keys: endpoint(body, "jwks_uri"),
    userInfo: body["userinfo_endpoint"] === undefined ? null : endpoint(body, "userinfo_endpoint"),
    authentication,
  };
  await checkClient(client, endpoints, send);
  await Promise.all([endpoints.keys, endpoints.userInfo ?? []].flat().map((url) => request(send, url)));
  return endpoints;
}

async function checkClient(client: ProviderClient, endpoints: ProviderEndpoints, send: typeof fetch): Promise<void> {
  const { clientId, clientSecret, redirectUrl } = client;
  const form = new URLSearchParams({ grant_type: "authorization_code", code: NO_CODE, redirect_uri: redirectUrl });
  const headers = new Headers();
  if (endpoints.authentication === "client_secret_basic") {
    const credentials = [clientId, clientSecret].map(formEncoded).join(":");
    headers.set("authorization", `Basic ${Buffer.from(credentials).toString("base64")}`);
  } else {
    form.set("client_id", clientId);
    form.set("client_secret", clientSecret);
  }
  const { status, body } = await request(send, endpoints.token, { method: "POST", headers, body: form });
  if (status !== 401 && !WRONG_CLIENT.has(String(body["error"]))) return;
  throw invalidField("/clientSecret", "must belong to the client ID", "The provider rejects the client ID or the secret.");
}

/** RFC 6749 section 2.3.1 encodes both parts of the credentials like a form. */
function formEncoded(text: string): string {
  return new URLSearchParams({ text }).toString().slice("text=".length);
}

async function request(
  send: typeof fetch,
  url: string,
  options: RequestInit = {},
): Promise<{ readonly status: number; readonly body: Readonly<Record<string, unknown>> }> {
  try {
    const response = await send(url, options);
    return { status: response.status, body: parsedRecord(await response.text()) ?? {} };
  } catch (error) {
    if (error instanceof HostNotPermittedError) {
      throw wrongIssuer(`${error.message} The operator can permit the network with SIGN_IN_PROVIDER_NETWORKS.`);
    }
    if (error instanceof OperatorProxyError) throw wrongIssuer(error.message);
    const { code } = error as { readonly code?: unknown };
    if (UNKNOWN_AUTHORITY.test(String(code))) {
      throw wrongIssuer(`The certificate of ${url} is not trusted (${code}). The operator can add its authority with NODE_EXTRA_CA_CERTS.`);
    }
    throw wrongIssuer(`${url} gave no usable answer ${typeof code === "string" ? `(${code})` : `within ${REQUEST_MS / 1000} s`}.`);
  }
}

function endpoint(metadata: Readonly<Record<string, unknown>>, name: string): string {
  const url = metadata[name];
  if (typeof url === "string" && URL.canParse(url) && /^https?:$/.test(new URL(url).protocol)) return url;
  throw wrongIssuer(`Its configuration has no valid ${name}.`);
}

function wrongIssuer(reason: string): GatewayError {
  return invalidField("/issuer", "must be the issuer of an OpenID Connect provider", `The issuer cannot be used. ${reason}`);
}
