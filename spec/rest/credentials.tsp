using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Credentials", #{ description: "Keys, tokens and passwords for agents and integrations." })
namespace Diminuendo;

/** Name of a credential, and of the environment variable by which agents receive it. */
@minLength(1)
@maxLength(100)
@pattern("^[A-Za-z_][A-Za-z0-9_]*$")
scalar CredentialName extends string;

/**
 * A key, token or password for agents and integrations. Its value can be replaced, but never read.
 *
 * Running agents that use a changed credential are restarted before their next turn. While the configuration store is unavailable, only
 * credentials that the gateway has read before can be used. Redaction also covers the keys of the agent's catalogue entry, and values in
 * JSON and URLs.
 *
 * Personal credentials and sign-ins belong to one tenant. A member can override the credentials and known provider keys of an agent's
 * entry, but no addresses such as `…_BASE_URL`. With a personal key or sign-in, the agent does not receive the tenant's or the operator's
 * keys for the same provider. Imported sessions use no personal credentials, except for logs of agents that members import themselves.
 * Backups contain sign-ins only with `--include-keys`.
 *
 * A session permanently stops being its creator's own work after another member's prompt, guidance, answer, saved file or terminal. The
 * same holds once an API key, an automation, a room or a chat channel has directed it, even in the creator's name. Forks of such a session
 * are never a member's own work, and neither are imports, except for their own logs. A review or comparison of such work keeps the tenant's
 * credentials, even if a member continues in the reviewer's session or keeps an attempt. A turn, a summary or a draft in another member's
 * session also uses the tenant's credentials.
 */
model Credential {
  name: CredentialName;

  /** Paths of what uses the credential, for example `agents/claude`, `mcp-servers/docs` or `repositories/{repositoryId}`. Empty if nothing does. */
  usedBy: string[];

  /** Time of the last use, to within 5 minutes. Absent before the first one. */
  lastUsedAt?: Instant;

  /** Time of the last change. */
  updatedAt: Instant;

  /** User who made the last change. */
  updatedBy: UserId;
}

/** A page of credentials, by name. */
model CredentialPage is Page<Credential>;

/** Request body for creating or replacing a credential. */
model NewCredential {
  /**
   * Value of the credential, without null characters. It is stored encrypted and never returned. Agents receive it before their next turn.
   */
  @minLength(1)
  @maxLength(16384)
  @secret
  value: string;
}

/** Name of a key that encrypts secrets. */
@minLength(1)
@maxLength(64)
scalar EncryptionKeyId extends string;

/** Request body for a rotation of the encryption key. */
model NewKeyRotation {
  /** Whether to rotate the key for all tenants of the gateway. Only operators can do this. */
  allTenants?: boolean = false;
}

/**
 * Result of a rotation of the encryption key.
 *
 * A gateway also does not join its cluster if it has a needed key with another value. That check does not cover credentials in the store of
 * `CONCORDANCE_URL`, or a key that has encrypted nothing yet. `LOST_ENCRYPTION_KEYS` exempts keys from it.
 */
model KeyRotation {
  /** ID of the current key. */
  keyId: EncryptionKeyId;

  /** Number of secrets that were encrypted with the current key, instead of an earlier one. */
  reencrypted: Count;

  /** Number of secrets that keep an earlier key, because it is missing. */
  unreadable: Count;

  /** Up to 100 of the unreadable secrets. */
  examples: UnreadableSecret[];
}

/** A stored secret that cannot be decrypted. */
model UnreadableSecret {
  /** Tenant that the secret belongs to. */
  tenantId: string;

  /** Path of the resource that the secret belongs to, for example `credentials/GITLAB_TOKEN`. */
  subject: string;

  /** Explanation with the ID of the missing key. */
  message: string;
}

/** Data of the journal's entries about credentials. Their subject is `credentials/{name}`. */
@journalEntries
model CredentialEntries {
  /** A credential was created or replaced. */
  `credential.changed`: ConfigurationData;

  /** A credential was deleted. */
  `credential.deleted`: ConfigurationData;

  /** Secrets of the tenant were encrypted with another key. The subject is `credentials`. */
  `credential.key_rotated`: {
    /** ID of the new key. */
    keyId: EncryptionKeyId;

    /** Number of secrets. */
    count: Count;
  };
}

@route("/api/v1/credentials")
@tag("Credentials")
interface Credentials {
  /** Lists the tenant's credentials by name. */
  @get
  @permission(Permission.credentialRead)
  @raises(ErrorCode.CONFIG_UNAVAILABLE)
  list(...PageRequest): CredentialPage | Problem;

  /** Returns a credential without its value. Fails with `NOT_FOUND` if it does not exist. */
  @get
  @route("/{name}")
  @permission(Permission.credentialRead)
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFIG_UNAVAILABLE)
  read(@path name: CredentialName): Versioned<Credential> | NotModified | Problem;

  /** Creates or replaces a credential. */
  @put
  @route("/{name}")
  @permission(Permission.credentialManage)
  @stepUp
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.VERSION_CONFLICT,
    ErrorCode.PRECONDITION_FAILED, ErrorCode.CONFIG_UNAVAILABLE
  )
  write(
    @path name: CredentialName,
    ...VersionedRequest,
    @body body: NewCredential,
  ): Versioned<Credential> | Created<Credential> | Problem;

  /**
   * Encrypts all stored secrets of the tenant with the current key, also those of integrations and sign-in providers. They stay usable
   * meanwhile. The request can be repeated at any time, and has no effect if all secrets have the current key.
   */
  @summary("Encrypts secrets with the current key")
  @post
  @route("/rotate")
  @permission(Permission.credentialManage)
  @stepUp
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.MESSAGE_TOO_LARGE, ErrorCode.STEP_UP_REQUIRED, ErrorCode.CONFLICT, ErrorCode.CONFIG_UNAVAILABLE
  )
  rotate(...IdempotentRequest, @body body: NewKeyRotation): {
    @body body: KeyRotation;
  } | Problem;

  /** Deletes a credential. Running agents keep its value until their turn ends. */
  @delete
  @route("/{name}")
  @permission(Permission.credentialManage)
  @stepUp
  @raises(
    ErrorCode.STEP_UP_REQUIRED, ErrorCode.NOT_FOUND, ErrorCode.VERSION_CONFLICT, ErrorCode.PRECONDITION_FAILED,
    ErrorCode.CONFIG_UNAVAILABLE
  )
  delete(@path name: CredentialName, ...VersionedRequest, ...IdempotentRequest): Deleted | Problem;
}
