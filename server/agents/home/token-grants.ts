import { parsedRecord } from "../../core/util/json.ts";
import { type Fields, fieldsOf, omitUndefined } from "../../core/util/objects.ts";

/** Tokens in the sign-in file of a known agent, whose provider accepts each refresh token only once. */
export interface TokenGrant {
  /** Field of the file that holds the tokens. */
  readonly section: string;
  /** Names of the fields in the section. `expiry` has Unix milliseconds; without it, the access token is a JWT. */
  readonly names: { readonly access: string; readonly refresh: string; readonly id?: string; readonly expiry?: string };
  /** Field of the file with the time of the last refresh. */
  readonly refreshedAt?: string;
  readonly url: string;
  /** Variable of the entry that replaces `url`. */
  readonly urlVariable?: string;
  /** The agent's public OAuth client, unless the section names another. */
  readonly clientId: string;
}

const OPENAI = { url: "https://auth.openai.com/oauth/token", clientId: "app_EMoamEEZ73f0CkXaXp7hrann" };

/** Grants by the path of their file in the home. Gemini CLI needs none: its refresh token stays valid, so each session can use it. */
export const TOKEN_GRANTS: ReadonlyMap<string, TokenGrant> = new Map(
  Object.entries({
    ".claude/.credentials.json": {
      url: "https://platform.claude.com/v1/oauth/token",
      clientId: "9d1c250a-e61b-44d9-88ed-5944d1962f5e",
      section: "claudeAiOauth",
      names: { access: "accessToken", refresh: "refreshToken", expiry: "expiresAt" },
    },
    ".codex/auth.json": {
      ...OPENAI,
      urlVariable: "CODEX_REFRESH_TOKEN_URL_OVERRIDE",
      section: "tokens",
      names: { access: "access_token", refresh: "refresh_token", id: "id_token" },
      refreshedAt: "last_refresh",
    },
    ".local/share/opencode/auth.json": { ...OPENAI, section: "openai", names: { access: "access", refresh: "refresh", expiry: "expires" } },
  }),
);

/** Time before their expiry from which tokens are refreshed, in ms. Agents would try it themselves in the last five minutes. */
const MARGIN_MS = 15 * 60_000;
/** Lifetime of a token that only has `refreshedAt`, in ms. Codex assumes the same. */
const ASSUMED_LIFETIME_MS = 8 * 86_400_000;
/** Lifetime of a token if the provider states none, in seconds. */
const DEFAULT_EXPIRES_IN = 3600;
const PLACEHOLDER = "kept-by-the-gateway";

/** Returns a sign-in file with a placeholder for its refresh token, which a session could otherwise spend or revoke for all. Pure. */
export function withoutRefreshToken({ section, names }: TokenGrant, text: string): string {
  const file = parsedRecord(text) ?? {};
  return fieldsOf(file[section])[names.refresh] ? JSON.stringify(withTokens(file, section, { [names.refresh]: PLACEHOLDER })) : text;
}

/** Whether a sign-in file has an access token. An agent empties it after a request that the provider has rejected. Pure. */
export function hasAccessToken({ section, names }: TokenGrant, text: string): boolean {
  return Boolean(fieldsOf(parsedRecord(text)?.[section])[names.access]);
}

/** Returns the body of the request that refreshes the tokens of a file; null if it has none that are due. Pure. */
export function dueRequest(grant: TokenGrant, text: string, now: number): Fields | null {
  const file = parsedRecord(text) ?? {};
  const { [grant.names.refresh]: token, clientId, scopes } = fieldsOf(file[grant.section]);
  const isDue = Boolean(token) && expiryOf(grant, file) - MARGIN_MS <= now;
  const scope = Array.isArray(scopes) && scopes.length > 0 ? { scope: scopes.join(" ") } : {};
  return isDue ? { grant_type: "refresh_token", refresh_token: token, client_id: clientId ?? grant.clientId, ...scope } : null;
}

/** Returns a sign-in file with the tokens of the provider's response. Pure. */
export function withGrantedTokens({ section, names, refreshedAt }: TokenGrant, text: string, response: Fields, now: number): string {
  const tokens = omitUndefined({
    [names.access]: response["access_token"],
    [names.refresh]: response["refresh_token"] || undefined,
    ...(names.id && { [names.id]: response["id_token"] || undefined }),
    ...(names.expiry && { [names.expiry]: now + (Number(response["expires_in"]) || DEFAULT_EXPIRES_IN) * 1000 }),
  });
  const time = refreshedAt === undefined ? {} : { [refreshedAt]: new Date(now).toISOString() };
  return JSON.stringify({ ...withTokens(parsedRecord(text) ?? {}, section, tokens), ...time });
}

function withTokens(file: Fields, section: string, tokens: Fields): Fields {
  return { ...file, [section]: { ...fieldsOf(file[section]), ...tokens } };
}

/** Returns the expiry of the access token in Unix milliseconds; NaN if it has none. */
function expiryOf({ section, names, refreshedAt = "" }: TokenGrant, file: Fields): number {
  const tokens = fieldsOf(file[section]);
  if (names.expiry !== undefined) return Number(tokens[names.expiry] ?? Number.NaN);
  const [, claims = ""] = String(tokens[names.access]).split(".");
  const seconds = parsedRecord(Buffer.from(claims, "base64url").toString())?.["exp"];
  return typeof seconds === "number" ? seconds * 1000 : Date.parse(String(file[refreshedAt])) + ASSUMED_LIFETIME_MS;
}
