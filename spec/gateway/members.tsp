namespace Diminuendo;

/** A member of a tenant. */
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
