import { randomBytes } from "node:crypto";
import { APIError } from "better-auth/api";
import { CUSTOM_ROUTES } from "../../../../generated/gateway/custom-routes.ts";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { parsedJson } from "../../../core/util/json.ts";
import { withBody } from "../spec-endpoint.ts";

/** An OAuth client, as it describes itself. */
export interface Client {
  readonly name: string;
  readonly redirectUris: readonly string[];
}

/** Maximum size of a metadata document. */
export const DOCUMENT_BYTES = 16_384;
const NAME_LENGTH = 80;
const LOOPBACK = ["localhost", "127.0.0.1", "[::1]"];
/** Schemes that a browser handles itself, and that lead to no application. */
const BROWSER_SCHEME = /^(about|blob|data|file|filesystem|ftp|javascript|vbscript|view-source|wss?):$/;
/** Schemes of common protocols, which pass a code on to another person or host instead of one application (RFC 7591, section 5). */
const SHARED_SCHEME =
  /^(mailto|tel|callto|facetime|sms|smsto|mms|sips?|xmpp|ircs?|news|nntp|webcals?|telnet|ssh|sftp|ftps|smb|nfs|ldaps?|gopher|intent|web\+.*):$/;

const metadata = withBody(CUSTOM_ROUTES.applications.register).body;

/** Returns an error in the format of OAuth. */
export function oauthError(error: string, description: string): APIError {
  return new APIError("BAD_REQUEST", { error, error_description: description });
}

/**
 * Registers a client (RFC 7591). Its ID contains its description, so strangers cannot make the gateway store anything. The ID needs no
 * signature, because anybody may register any description.
 *
 * @throws APIError 400
 */
export function registerClient(body: unknown): Client & { readonly id: string } {
  const client = readClient(body);
  const described = { client_name: client.name, redirect_uris: client.redirectUris };
  const id = `${randomBytes(6).toString("hex")}.${Buffer.from(JSON.stringify(described)).toString("base64url")}`;
  if (id.length <= LIMITS.oauthClientIdLength) return { ...client, id };
  throw oauthError("invalid_client_metadata", `The redirect_uris do not fit into an ID of ${LIMITS.oauthClientIdLength} characters.`);
}

/** Finds a client by the ID of its registration, or by the URL of its metadata document. @throws APIError 400 */
export async function findClient(id: string, fetchDocument: typeof fetch): Promise<Client> {
  const url = URL.parse(id);
  if (url === null) {
    const described = parsedJson(Buffer.from(/^[\da-f]{12}\.([\w-]+)$/.exec(id)?.[1] ?? "", "base64url").toString());
    if (!metadata.safeParse(described).success) throw oauthError("invalid_client", "The application is not registered.");
    return readClient(described);
  }
  if (url.protocol !== "https:" || url.pathname === "/" || id !== url.origin + url.pathname + url.search) {
    throw oauthError("invalid_client", "The client_id must be a normalized https URL with a path.");
  }
  const document = await fetchDocument(id, { headers: { accept: "application/json" } })
    .then((response) => (response.status === 200 ? response.json() : null))
    // The reason would reveal what is in the gateway's network.
    .catch(() => null);
  if ((document as { client_id?: unknown } | null)?.client_id === id) return readClient(document);
  throw oauthError("invalid_client", "The metadata document of the application cannot be fetched, or has another client_id.");
}

/** Whether a client has named a redirect URI. On loopback, any port matches (RFC 8252). */
export function redirectsTo({ redirectUris }: Client, uri: string): boolean {
  const withoutPort = (text: string) => text.replace(/^(http:\/\/[^/?]+):\d+(?=[/?]|$)/, "$1");
  return isRedirectUri(uri) && redirectUris.some((known) => withoutPort(known) === withoutPort(uri));
}

/** Returns the host or scheme that receives the codes of a redirect URI. Unlike a name, a client cannot borrow it. */
export function destinationOf(uri: string): string {
  const { protocol, hostname } = new URL(uri);
  return /^https?:$/.test(protocol) ? hostname : `${protocol}//`;
}

function readClient(value: unknown): Client {
  const { data } = metadata.safeParse(value);
  if (data === undefined) throw oauthError("invalid_client_metadata", "redirect_uris must be a list of strings, and client_name a string.");
  if (data.redirect_uris.length === 0 || !data.redirect_uris.every(isRedirectUri)) {
    throw oauthError("invalid_redirect_uri", "A redirect URI needs https, http on loopback or an application's scheme, and no fragment.");
  }
  // Invisible characters could reorder the text of the consent page.
  const name = [...(data.client_name ?? "").replace(/[\p{C}\s]+/gu, " ").trim()].slice(0, NAME_LENGTH).join("");
  return { name: name || "Unnamed application", redirectUris: data.redirect_uris };
}

function isRedirectUri(text: string): boolean {
  const url = URL.parse(text);
  if (url === null || /[#\s\p{C}]/u.test(text) || url.username !== "" || url.password !== "") return false;
  const { protocol, hostname, href } = url;
  if (protocol === "http:") return LOOPBACK.includes(hostname);
  // RFC 8252 asks for a reversed domain name. Editors use `name://` instead, unlike schemes such as `urn:` and `magnet:`.
  const isPrivateUse = protocol.includes(".") || href.startsWith(`${protocol}/`);
  return isPrivateUse && !BROWSER_SCHEME.test(protocol) && !SHARED_SCHEME.test(protocol);
}
