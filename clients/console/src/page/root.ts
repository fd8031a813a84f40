/** An issuer at which people sign in; see `SignInIssuer` in the gateway. */
export interface Issuer {
  readonly name: string;
  readonly clientId: string;
  readonly scope: string;
  readonly audience?: string;
  readonly authorizationEndpoint: string;
  readonly tokenEndpoint: string;
}

/** Sign-in as configured at the gateway; see `SignIn` there. Null if the gateway requires no token. */
export interface SignIn {
  readonly issuers?: readonly Issuer[];
  /** Whether people have their accounts at the gateway itself. */
  readonly hasAccounts?: boolean;
  /** Whether the gateway can send links by email. */
  readonly canSendMail?: boolean;
  /** Whether people may create an account without an invitation. */
  readonly isOpen?: boolean;
}

const { root = "/", signIn } = document.documentElement.dataset;

/** URL of the gateway. Ends with a slash. */
export const ROOT = new URL(root, location.href);

/** Null if the gateway requires no token. */
export const SIGN_IN: SignIn | null = signIn === undefined ? null : JSON.parse(signIn);
