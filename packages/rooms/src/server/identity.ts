import type { RoomUser } from "../core/participant.ts";

export interface JwtClaims {
  /** ID of the user. */
  readonly sub: string;
  /** Name shown to others in a room. */
  readonly name?: string;
  readonly exp?: number;
  readonly iat?: number;
  readonly [claim: string]: unknown;
}

/** Result of authenticating a client. It stays on the server. */
export interface AuthData {
  readonly jwt: JwtClaims;
  /** Becomes the `meta` of the client. */
  readonly meta?: object;
  readonly [key: string]: unknown;
}

export interface AuthenticateResult {
  /** `jwt.sub`; without the hook `authenticate`, an ID that begins with `guest-`. */
  readonly userId: string;
  /** The `meta` that `authenticate` has returned. Without that hook: the client's `auth` except `token`, which nothing has checked. */
  readonly meta: Record<string, unknown>;
}

/** The user of a connection. */
export interface Identity extends AuthenticateResult {
  /** Absent for guests. */
  readonly auth?: AuthData;
}

export function identityOf(user: RoomUser): Identity {
  return user.auth as Identity;
}
