using Protocol;

namespace Diminuendo;

/** Tenants and flags, which operators manage. */
@requirements("rest")
enum OperatorRules {
  /** An endpoint for operators fails with `FORBIDDEN` for everybody else, also for the owner of a tenant. */
  `REST-OPERATOR-1`,

  /** A suspended tenant's connections are closed with 4503, and its requests fail with `TENANT_SUSPENDED` until it is resumed. */
  `REST-OPERATOR-2`,

  /** Requests of an archived tenant fail with `TENANT_ARCHIVED`. Resuming it restores its data. */
  `REST-OPERATOR-3`,

  /** A purge requires the name of the tenant. The ID of a purged tenant cannot be used again. */
  `REST-OPERATOR-4`,

  /** A change of the flags applies at once, and connected clients of the tenants that it affects receive `flags_changed`. */
  `REST-OPERATOR-5`,
}
