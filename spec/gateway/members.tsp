namespace Diminuendo;

/**
 * A member of a tenant.
 *
 * An address is confirmed by the link in the email at sign-up, by a password reset by email, by an invitation for this address, by an
 * operator's link for an owner, by the company's directory, or by an identity provider that does not report it as unverified. A member who
 * accepts an invitation keeps their role. Commits and exports omit an unconfirmed address.
 *
 * A password reset by email gives the owner of an address the account that has claimed it. Unless that account has two-factor
 * authentication, the reset therefore deletes its passkeys. It also deletes the API keys, devices, preferences and notifications that the
 * account has in tenants where the address is unconfirmed.
 */
model Member {
  userId: UserId;

  /** Email address. Absent if unknown. */
  email?: string;

  /** True if nobody has confirmed `email`, which may belong to somebody else. It then names no member and gets no notifications. Absent otherwise. */
  emailUnverified?: boolean;

  /** Predefined role. */
  role: Role;

  /**
   * Custom role, which decides the permissions. `role` is then the most privileged predefined role that grants nothing beyond
   * it, or `viewer`. Absent for a predefined role.
   */
  customRole?: RoleName;

  /** Time at which the user became a member. */
  createdAt: Instant;

  /** Time of the last change of the role or email address. */
  updatedAt: Instant;
}

/** Authenticated identity of a connection. */
model Identity {
  userId: UserId;

  /** Email address; empty if unknown. */
  email: string;

  tenantId: TenantId;

  /** Predefined role. */
  role: Role;

  /** Custom role, as in `Member`. */
  customRole?: RoleName;

  /** Permissions that the role grants. For an API key, those that the key was given, too. */
  permissions: Permission[];
}
