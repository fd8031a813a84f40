using TypeSpec.Http;
using Protocol;

namespace Diminuendo;

/** An issuer at which people sign in, by the authorization code flow with PKCE (RFC 7636). */
model SignInIssuer {
  /** Name by which people recognize it. */
  name: string;

  /** Client ID of the gateway's pages. */
  clientId: string;

  /** Requested scopes, separated by spaces. */
  scope: string;

  /** Requested audience of the token. */
  audience?: string;

  /** URL of the page for signing in. */
  authorizationEndpoint: string;

  /** URL at which the code is redeemed. */
  tokenEndpoint: string;
}

/** JSON in the attribute `data-sign-in` of the gateway's pages. Without issuers and accounts, people enter a token. */
@published
model SignInMethods {
  /** External identity providers. */
  issuers?: SignInIssuer[];

  /** Present if people have their accounts at the gateway itself. */
  hasAccounts?: true;

  /** Whether the gateway can send links by email. */
  canSendEmail?: boolean;

  /** Whether people may create an account without an invitation. */
  isOpen?: boolean;
}

/** A person with a built-in account. */
model AccountUser {
  /** User ID of the person. */
  id: UserId;

  /** Name that the person has entered. */
  name: string;

  /** Address of the account. */
  email: string;

  /** Whether the person has confirmed the address. */
  emailVerified: boolean;

  /** Whether a sign-in needs a code. */
  twoFactorEnabled?: boolean | null;
}

/** The sign-in of a browser. */
model CurrentSignIn {
  /** The person. */
  user: AccountUser;

  /** Origin of the sign-in. */
  session: {
    /** ID of the provider, after single sign-on. */
    provider?: string | null;
  };
}

/** The address of an account. */
model AccountAddress {
  /** Email address. */
  email: string;
}

/** The password of an account. */
model CurrentPassword {
  /** Password of the account. */
  @secret password: string;
}

/** Request for a sign-in with a password. */
model PasswordSignIn {
  ...AccountAddress;

  ...CurrentPassword;
}

/** Request for an account. */
model NewAccount {
  /** Name of the person. */
  name: string;

  ...PasswordSignIn;
}

/** Result of a sign-in with a password. */
model PasswordAccepted {
  /** True if the sign-in still needs a code. */
  twoFactorRedirect?: boolean;
}

/** Start of single sign-on. */
model ProviderSignInRequest {
  /** ID of the provider. */
  providerId?: string;

  /** Address whose domain selects the provider, in place of `providerId`. */
  email?: string;

  ...OmitProperties<SocialSignInRequest, "provider">;
}

/** Request for a new password by a link. */
model PasswordReset {
  /** Token in the link. */
  @secret token: string;

  /** Password of 15 to 128 characters. */
  @secret newPassword: string;
}

/** Request for a new password by the current one. */
model PasswordChange {
  /** Password of the account. */
  @secret currentPassword: string;

  /** Password of 15 to 128 characters. */
  @secret newPassword: string;
}

/** Secrets of two-factor authentication. */
model TwoFactorEnrolment {
  /** URI for the authenticator app. */
  @secret totpURI: string;

  /** Codes that each work once in place of the app. */
  backupCodes: string[];
}

/** A second factor. */
model OneTimeCode {
  /** The code, which works once. */
  @secret code: string;
}

/** Selects a passkey. */
model PasskeyReference {
  /** ID of the passkey. */
  id: string;
}

/** A passkey of an account. */
model AccountPasskey {
  ...PasskeyReference;

  /** Name of its device. */
  name?: string | null;

  /** Creation time. */
  createdAt: Instant;
}

/** Result of a WebAuthn ceremony. */
model PasskeyProof {
  /** The credential, in the JSON form of WebAuthn. */
  response: unknown;

  /** Name of a new passkey. */
  name?: string;
}

/** Selects the request of a device. */
model DeviceUserCode {
  /** Code that the device shows. */
  userCode: string;
}

/** The endpoints of Better Auth that the gateway's pages call, with the fields that they use. They can change in any release. */
@route("/auth")
@tag("Sign-in")
@useAuth(NoAuth)
@customRoutes
interface AccountPages {
  /** Returns the caller's sign-in; null without one. */
  @get
  @route("/get-session")
  currentSignIn(): {
    @body body: CurrentSignIn | null;
  } | SignInFailure;

  /** Creates an account, and signs it in. */
  @post
  @route("/sign-up/email")
  signUp(@body body: NewAccount): Record<unknown> | SignInFailure;

  /** Signs in with a password. */
  @post
  @route("/sign-in/email")
  signInWithPassword(@body body: PasswordSignIn): PasswordAccepted | SignInFailure;

  /** Begins a sign-in at a single sign-on provider. */
  @post
  @route("/sign-in/sso")
  signInAtProvider(@body body: ProviderSignInRequest): SocialSignInPage | SignInFailure;

  /** Ends the caller's sign-in. */
  @post
  @route("/sign-out")
  signOut(@body body: {}): Record<unknown> | SignInFailure;

  /** Emails a link that confirms an address. */
  @post
  @route("/send-verification-email")
  sendConfirmation(@body body: AccountAddress): Record<unknown> | SignInFailure;

  /** Confirms an address by the token of its link. */
  @get
  @route("/verify-email")
  confirmAddress(
    /** Token in the link. */
    @query token: string,
  ): Record<unknown> | SignInFailure;

  /** Emails a link that resets a password. */
  @post
  @route("/request-password-reset")
  requestReset(@body body: AccountAddress): Record<unknown> | SignInFailure;

  /** Sets a password by the token of a link. */
  @post
  @route("/reset-password")
  resetPassword(@body body: PasswordReset): Record<unknown> | SignInFailure;

  /** Changes the caller's password, and ends their other sign-ins. */
  @post
  @route("/change-password")
  changePassword(@body body: PasswordChange): Record<unknown> | SignInFailure;

  /** Begins to turn on two-factor authentication. The first code completes it. */
  @post
  @route("/two-factor/enable")
  enableCodes(@body body: CurrentPassword): TwoFactorEnrolment | SignInFailure;

  /** Turns off two-factor authentication. */
  @post
  @route("/two-factor/disable")
  disableCodes(@body body: CurrentPassword): Record<unknown> | SignInFailure;

  /** Checks a code from an authenticator app. */
  @post
  @route("/two-factor/verify-totp")
  verifyCode(@body body: OneTimeCode): Record<unknown> | SignInFailure;

  /** Checks a backup code. */
  @post
  @route("/two-factor/verify-backup-code")
  verifyBackupCode(@body body: OneTimeCode): Record<unknown> | SignInFailure;

  /** Lists the caller's passkeys. */
  @get
  @route("/passkey/list-user-passkeys")
  passkeys(): AccountPasskey[] | SignInFailure;

  /** Returns the WebAuthn options for a new passkey. */
  @get
  @route("/passkey/generate-register-options")
  beginPasskey(): Record<unknown> | SignInFailure;

  /** Adds a passkey. */
  @post
  @route("/passkey/verify-registration")
  addPasskey(@body body: PasskeyProof): Record<unknown> | SignInFailure;

  /** Deletes a passkey. */
  @post
  @route("/passkey/delete-passkey")
  deletePasskey(@body body: PasskeyReference): Record<unknown> | SignInFailure;

  /** Returns the WebAuthn options for a sign-in. */
  @get
  @route("/passkey/generate-authenticate-options")
  beginPasskeySignIn(): Record<unknown> | SignInFailure;

  /** Signs in with a passkey. */
  @post
  @route("/passkey/verify-authentication")
  signInWithPasskey(@body body: PasskeyProof): Record<unknown> | SignInFailure;

  /** Opens the request of a device. */
  @get
  @route("/device")
  openDevice(
    /** Code that the device shows. */
    @query user_code: string,
  ): Record<unknown> | SignInFailure;

  /** Signs a device in. Needs a recent sign-in. */
  @post
  @route("/device/approve")
  approveDevice(@body body: DeviceUserCode): Record<unknown> | SignInFailure;

  /** Rejects the request of a device. */
  @post
  @route("/device/deny")
  denyDevice(@body body: DeviceUserCode): Record<unknown> | SignInFailure;
}
