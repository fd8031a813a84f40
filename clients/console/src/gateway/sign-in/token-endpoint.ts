/** The response of a token endpoint (RFC 6749) that has issued a token. */
export interface IssuedToken {
  readonly token: string;
  readonly refreshToken?: string;
}

/** The issuer has rejected a request for a token. Sending it again has no other result. */
export class TokenRejectedError extends Error {
  override readonly name = "TokenRejectedError";
}

/** Requests a token. @throws TokenRejectedError; another error if the issuer cannot be reached or fails, so that a later try may work */
export async function requestToken(endpoint: string, parameters: Readonly<Record<string, string>>): Promise<IssuedToken> {
  const response = await fetch(endpoint, { method: "POST", body: new URLSearchParams(parameters) });
  const answer = (await response.json().catch(() => ({}))) as Readonly<Record<string, unknown>>;
  const { access_token: access, id_token: id, refresh_token: refreshToken, error_description: description, error } = answer;
  // Some issuers give access tokens that only they can read. Their ID tokens are JSON Web Tokens.
  const token = [access, id].find((candidate) => typeof candidate === "string" && candidate.split(".").length === 3);
  if (response.ok && typeof token === "string") return { token, ...(typeof refreshToken === "string" ? { refreshToken } : {}) };
  const message = String(description ?? error ?? `The issuer answered ${response.status}.`);
  const isPassing = response.status >= 500 || response.status === 408 || response.status === 429;
  throw isPassing ? new Error(message) : new TokenRejectedError(message);
}
