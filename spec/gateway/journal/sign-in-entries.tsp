namespace Diminuendo;

/**
 * Entries about accounts at the gateway. Their subject is the user, `members/{userId}`. They are in the journal of each
 * tenant that the user is a member of.
 */
@journalEntries
model SignInEntries {
  /** A member signed in. */
  `member.signed_in`: {
    ...SignInData;

    /** Whether the member used a passkey or a code, or their single sign-on provider reports a second factor. */
    secondFactor: boolean;

    /** Method of the sign-in. Absent if it was not recorded. */
    method?: SignInMethod;

    /** Name of the tenant's single sign-on provider at which the sign-in began. */
    @maxLength(64)
    provider?: string;
  };

  /** The sign-in of a member ended: on the device itself, from another device, by a new password, or because it expired. */
  `member.signed_out`: SignInData;

  /** Somebody tried to sign in as the member. */
  `member.sign_in_failed`: {
    /** Whether the password was right, and the code was not. */
    secondFactor: boolean;
  };

  /** The member's password was changed, or replaced by a link in an email. */
  `member.password_changed`: {};

  /** A passkey was added to the member's account. */
  `member.passkey_added`: {};

  /** A passkey was removed from the member's account. */
  `member.passkey_removed`: {};

  /** From now on, the member needs a code besides the password. */
  `member.two_factor_enabled`: {};

  /** The member needs no code besides the password any more. */
  `member.two_factor_disabled`: {};
}

/**
 * A way to sign in: `password`, `passkey`, `sso` for the provider of a tenant, `github`, `google`, `microsoft`, `device` for a command
 * line that another sign-in has approved, or `application` for a client of MCP that it has allowed. Later versions may add others.
 */
@maxLength(64)
scalar SignInMethod extends string;

/** Data of entries about sign-ins. */
model SignInData {
  /** The sign-in. Tokens name it in their claim `sid`. */
  @maxLength(64)
  signInId: string;
}
