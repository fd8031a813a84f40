using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("API keys", #{ description: "Keys by which programs act for a member." })
namespace Diminuendo;

/** ID of an API key, assigned by the gateway. It is also the part of the key after `dim_`, by which people recognize it. */
@pattern("^[a-z0-9]{8}$")
scalar ApiKeyId extends string;

/** Name of an API key, which describes its purpose. */
@minLength(1)
@maxLength(200)
scalar ApiKeyName extends string;

/** IP address, or a range in CIDR notation, for example `203.0.113.7`, `10.0.0.0/8` or `2001:db8::/32`. */
@minLength(2)
@maxLength(64)
@pattern("^[0-9A-Fa-f.:]+(/[0-9]{1,3})?$")
scalar AddressRange extends string;

/** A key by which a program acts for the member who created it. */
model ApiKey {
  id: ApiKeyId;
  name: ApiKeyName;

  /** Permissions that the key was given. It lacks those that its owner has lost since. */
  permissions: Permission[];

  /** Addresses from which the key can be used. Absent if it can be used from everywhere. */
  allowedAddresses?: AddressRange[];

  /** Time at which the key expires. Absent if it does not expire. */
  expiresAt?: Instant;

  /** Time until which the secret before the last rotation is valid. Absent if there is none. */
  previousExpiresAt?: Instant;

  /** Time of the last use, accurate to 5 minutes. Absent if the key was not used yet. */
  lastUsedAt?: Instant;

  /** User who created the key, and for whom it acts. */
  createdBy: UserId;

  /** Creation time. */
  createdAt: Instant;
}

/** An API key with its secret, which the gateway does not store and returns only this once. */
model ApiKeyWithSecret {
  ...ApiKey;

  /** The key. Send it as a token: `Authorization: Bearer dim_…`. */
  @minLength(1)
  @maxLength(100)
  @secret
  key: string;
}

/** A page of API keys, newest first. */
model ApiKeyPage is Page<ApiKey>;

/** Request body for creating an API key. */
model NewApiKey {
  name: ApiKeyName;

  /**
   * Permissions of the key. The caller must have all of them. Whatever its permissions are, a key cannot manage API keys and roles.
   */
  @minItems(1)
  @maxItems(100)
  permissions: Permission[];

  /** Addresses from which the key can be used. Everywhere by default. */
  @minItems(1)
  @maxItems(50)
  allowedAddresses?: AddressRange[];

  /** Time at which the key expires. By default it does not expire. */
  expiresAt?: Rfc3339Time;
}

/** Request body for changing an API key. Omitted fields stay unchanged. */
model ApiKeyPatch {
  name?: ApiKeyName;

  /** Permissions of the key, as for a new key. */
  @minItems(1)
  @maxItems(100)
  permissions?: Permission[];

  /** Addresses from which the key can be used. An empty list allows all. */
  @maxItems(50)
  allowedAddresses?: AddressRange[];

  /** Time at which the key expires; null if it does not expire. */
  expiresAt?: Rfc3339Time | null;
}

/** Request body for rotating an API key. */
model ApiKeyRotation {
  /** Time for which the previous secret stays valid, in minutes. */
  @minValue(0)
  @maxValue(10080)
  overlapMinutes?: safeint = 0;
}

/** Data of the journal's entries about API keys. Their subject is `api-keys/{id}`. */
@journalEntries
model ApiKeyEntries {
  /** An API key was created. */
  `api_key.created`: {};

  /** An API key was changed. */
  `api_key.changed`: {};

  /** An API key got a new secret. */
  `api_key.rotated`: {};

  /** An API key was deleted. */
  `api_key.deleted`: {};
}

/**
 * API keys. A change of a key closes its connections, so that clients reconnect under the new rules. If a key is deleted, expires or loses
 * a permission while its job waits or runs, an export fails when it begins, an import before its next item, and a comparison or review
 * before its next fork or turn. If a key or a member loses access to a session, the gateway stops answering the agent's requests in their
 * name, even with `permissions: "allow"`.
 */
@route("/api/v1/api-keys")
@tag("API keys")
interface ApiKeys {
  /** Lists the caller's API keys, newest first. With `member:write`, lists those of all members. */
  @summary("Lists API keys")
  @get
  @permission(Permission.configRead)
  list(...PageRequest): ApiKeyPage | Problem;

  /**
   * Creates an API key. The response is not stored, so a repeated request creates another key. Fails with `CONFLICT` if the caller
   * has `apiKeys` keys already.
   *
   * A key cannot accept invitations, permit hosts, or do anything that needs a recent sign-in, such as storing a credential, adding an
   * agent or connecting an integration.
   */
  @post
  @permission(Permission.configWrite)
  @stepUp
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.CONFLICT)
  create(@body body: NewApiKey): Created<ApiKeyWithSecret> | Problem;

  /** Returns an API key. Fails with `NOT_FOUND` if it does not exist, or belongs to another user and the caller lacks `member:write`. */
  @get
  @route("/{apiKeyId}")
  @permission(Permission.configRead)
  @raises(ErrorCode.NOT_FOUND)
  read(@path apiKeyId: ApiKeyId): Versioned<ApiKey> | NotModified | Problem;

  /** Updates an API key of the caller. Omitted fields stay unchanged. */
  @patch(#{ implicitOptionality: false })
  @route("/{apiKeyId}")
  @permission(Permission.configWrite)
  @stepUp
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT,
    ErrorCode.PRECONDITION_FAILED
  )
  update(@path apiKeyId: ApiKeyId, ...VersionedRequest, ...IdempotentRequest, @body body: ApiKeyPatch): Versioned<ApiKey> | Problem;

  /** Deletes an API key, which stops working at once. Deleting a key of another user requires `member:write`. */
  @summary("Deletes an API key")
  @delete
  @route("/{apiKeyId}")
  @permission(Permission.configWrite)
  @stepUp
  @raises(ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED)
  delete(@path apiKeyId: ApiKeyId, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;

  /**
   * Replaces the secret of an API key of the caller. The previous secret stays valid for `overlapMinutes`, so that programs can change
   * over without a failure. Older ones stop working at once.
   */
  @summary("Rotates an API key")
  @post
  @route("/{apiKeyId}/rotate")
  @permission(Permission.configWrite)
  @stepUp
  @raises(ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND)
  rotate(@path apiKeyId: ApiKeyId, @body body: ApiKeyRotation): {
    @body body: ApiKeyWithSecret;
  } | Problem;
}
