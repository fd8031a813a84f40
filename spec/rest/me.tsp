using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Me", #{ description: "The authenticated user: identity, preferences and devices." })
namespace Diminuendo;

/** Preferences of the caller. `config/*` on `/acp` accesses the same entries in the scope `user`. */
model Preferences {
  /** Values of any JSON type by key. */
  preferences: Record<unknown>;
}

/** Request body for changing the caller's preferences. */
model PreferencesPatch {
  /** New values by key, at most `configPatchKeys`. Null deletes a key; omitted keys stay unchanged. */
  preferences: Record<unknown>;
}

/** A device of the caller. Stored as the entry `device` in the device's configuration scope. */
model Device {
  /** Device ID, chosen by the client. */
  id: DeviceId;

  /** Display name. */
  @minLength(1)
  @maxLength(200)
  name: string;

  /** Platform of the device, for example `ios` or `web`. */
  @maxLength(64)
  platform?: string;

  /** Push notification token. */
  @maxLength(4096)
  @secret
  pushToken?: string;

  /** Capabilities of the device, defined by the client. */
  @maxJsonBytes(16384)
  capabilities?: Record<unknown>;

  /** The paired device that has written this entry. Push messages end when it is revoked. */
  pairedDeviceId?: PairedDeviceId;

  /** Time of the last change. */
  updatedAt: Instant;
}

/** A page of the caller's devices. */
model DevicePage is Page<Device>;

/** Request body for creating or replacing a device. */
model NewDevice {
  /** Display name. */
  @minLength(1)
  @maxLength(200)
  name: string;

  /** Platform of the device, for example `ios` or `web`. */
  @maxLength(64)
  platform?: string;

  /** Push notification token. */
  @maxLength(4096)
  @secret
  pushToken?: string;

  /** Capabilities of the device, defined by the client. */
  @maxJsonBytes(16384)
  capabilities?: Record<unknown>;
}

@route("/api/v1/me")
@tag("Me")
interface Me {
  /** Returns the caller's identity, role and permissions. Every member can call it, whatever their role. */
  @summary("Returns the caller")
  @get
  @publicAccess
  read(): {
    @body body: Identity;
  } | Problem;

  /**
   * Returns the caller's preferences. Their common `ETag` changes with every change of a preference. Fails with
   * `MESSAGE_TOO_LARGE` if they exceed `listBytes`; `config/list` on `/acp` then returns them in pages.
   */
  @get
  @route("/preferences")
  @permission(Permission.configRead)
  @raises(ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.CONFIG_UNAVAILABLE)
  readPreferences(): Versioned<Preferences> | NotModified | Problem;

  /**
   * Updates the caller's preferences. Either all changes are applied or none. With `If-Match`, fails with `VERSION_CONFLICT` if
   * the preferences have changed since. Exception: a key that `config/*` adds while the request is being processed can go
   * undetected.
   */
  @patch(#{ implicitOptionality: false })
  @route("/preferences")
  @permission(Permission.configWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFIG_UNAVAILABLE
  )
  updatePreferences(...VersionedRequest, ...IdempotentRequest, @body body: PreferencesPatch): Versioned<Preferences> | Problem;

  /** Lists the caller's devices, sorted by ID. */
  @get
  @route("/devices")
  @permission(Permission.configRead)
  @raises(ErrorCode.CONFIG_UNAVAILABLE)
  listDevices(...PageRequest): DevicePage | Problem;

  /** Returns a device of the caller. Fails with `NOT_FOUND` if it does not exist. */
  @get
  @route("/devices/{deviceId}")
  @permission(Permission.configRead)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFIG_UNAVAILABLE)
  readDevice(@path deviceId: DeviceId): Versioned<Device> | NotModified | Problem;

  /** Creates or replaces a device. */
  @put
  @route("/devices/{deviceId}")
  @permission(Permission.configWrite)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFIG_UNAVAILABLE
  )
  writeDevice(@path deviceId: DeviceId, ...VersionedRequest, @body body: NewDevice): Versioned<Device> | Created<Device> | Problem;

  /** Deletes a device and its configuration. Fails with `NOT_FOUND` if it does not exist. */
  @delete
  @route("/devices/{deviceId}")
  @permission(Permission.configWrite)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFIG_UNAVAILABLE)
  deleteDevice(@path deviceId: DeviceId, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;
}
