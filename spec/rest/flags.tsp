using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Flags", #{ description: "Switches that operators turn on for a share of the tenants." })
namespace Diminuendo;

/** Name of a flag, for example `new-editor`. */
@pattern("^[a-z][a-z0-9._-]{0,63}$")
scalar FlagName extends string;

/** A switch that is on for a share of the tenants. */
model Flag {
  name: FlagName;

  /**
   * Share of the tenants for which the flag is on, in percent. A hash of the flag's name and the tenant's ID selects them, so raising the
   * percentage switches the flag off for none.
   */
  @minValue(0)
  @maxValue(100)
  percentage: float64;

  /** Purpose of the flag. */
  @maxLength(2000)
  description?: string;

  /** Tenants for which the flag is on, whatever the percentage. */
  @maxItems(1000)
  onFor?: TenantId[];

  /** Tenants for which the flag is off, whatever the percentage. */
  @maxItems(1000)
  offFor?: TenantId[];
}

/** All flags of the gateway. */
model FlagSet {
  /** Flags with different names. Responses order them by name. */
  @maxItems(200)
  flags: Flag[];
}

/** Flags that are on for a tenant. */
model EnabledFlags {
  /** Names of the flags in alphabetical order. */
  flags: FlagName[];
}

/** The flags that are on for the caller's tenant have changed. Sent to all connections of the tenant. */
@event
@chapter("Connection")
model FlagsChanged {
  type: "flags_changed";
  ...EnabledFlags;
}

/** Flags, by which operators switch features of clients on for some tenants. */
@tag("Flags")
interface Flags {
  /** Returns all flags. */
  @get
  @route("/api/v1/flags")
  @forOperators
  read(): Versioned<FlagSet> | NotModified | Problem;

  /**
   * Replaces all flags. They apply at once, and connected clients receive `flags_changed`. Fails with `INVALID_MESSAGE` if two flags have
   * the same name, or if a flag is both on and off for a tenant.
   */
  @put
  @route("/api/v1/flags")
  @forOperators
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED)
  write(...VersionedRequest, ...IdempotentRequest, @body body: FlagSet): Versioned<FlagSet> | Problem;

  /** Returns the flags that are on for the caller's tenant. */
  @summary("Returns the enabled flags")
  @get
  @route("/api/v1/me/flags")
  @permission(Permission.sessionRead)
  readEnabled(): EnabledFlags | Problem;
}
