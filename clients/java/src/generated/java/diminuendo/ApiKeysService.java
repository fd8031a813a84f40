// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#apiKeys}. */
public final class ApiKeysService {
  private final Caller caller;

  ApiKeysService(Caller caller) { this.caller = caller; }

  /**
   * Lists the caller's API keys, newest first. With {@code member:write}, lists those of all members.
   * <p>{@code GET /api/v1/api-keys}. Requires {@code config:read}.
   */
  public ApiKeyPage list(ApiKeysListParams params, CallOption... options) {
    return caller.fetch(ApiKeyPage.class, new Call("GET", "/api/v1/api-keys", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the caller's API keys, newest first. With {@code member:write}, lists those of all members.
   * <p>{@code GET /api/v1/api-keys}. Requires {@code config:read}.
   */
  public ApiKeyPage list(CallOption... options) {
    return caller.fetch(ApiKeyPage.class, new Call("GET", "/api/v1/api-keys", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/api-keys}, and loads the pages on demand. */
  public Items<ApiKey> listAll(ApiKeysListParams params, CallOption... options) {
    return new Items<>(caller, ApiKey.class, () -> new Call("GET", "/api/v1/api-keys", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/api-keys}, and loads the pages on demand. */
  public Items<ApiKey> listAll(CallOption... options) {
    return new Items<>(caller, ApiKey.class, () -> new Call("GET", "/api/v1/api-keys", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Creates an API key. The response is not stored, so a repeated request creates another key. Fails with {@code CONFLICT} if the caller
   * has {@code apiKeys} keys already.
   * <p>A key cannot accept invitations, permit hosts, or do anything that needs a recent sign-in, such as storing a credential, adding an
   * agent or connecting an integration.
   * <p>{@code POST /api/v1/api-keys}. Requires {@code config:write}.
   */
  public ApiKeyWithSecret create(NewApiKey body, CallOption... options) {
    return caller.fetch(ApiKeyWithSecret.class, new Call("POST", "/api/v1/api-keys", Call.Mode.PLAIN, options, 201).json(body));
  }

  /**
   * Returns an API key. Fails with {@code NOT_FOUND} if it does not exist, or belongs to another user and the caller lacks {@code member:write}.
   * <p><code>GET /api/v1/api-keys/{apiKeyId}</code>. Requires {@code config:read}.
   */
  public ApiKey read(String apiKeyId, CallOption... options) {
    return caller.fetch(ApiKey.class, new Call("GET", "/api/v1/api-keys/{apiKeyId}", Call.Mode.PLAIN, options, 200).path("apiKeyId", apiKeyId));
  }

  /**
   * Updates an API key of the caller. Omitted fields stay unchanged.
   * <p><code>PATCH /api/v1/api-keys/{apiKeyId}</code>. Requires {@code config:write}.
   */
  public ApiKey update(String apiKeyId, ApiKeyPatch body, CallOption... options) {
    return caller.fetch(ApiKey.class, new Call("PATCH", "/api/v1/api-keys/{apiKeyId}", Call.Mode.KEYED, options, 200).path("apiKeyId", apiKeyId).json(body));
  }

  /**
   * Deletes an API key, which stops working at once. Deleting a key of another user requires {@code member:write}.
   * <p><code>DELETE /api/v1/api-keys/{apiKeyId}</code>. Requires {@code config:write}.
   */
  public void delete(String apiKeyId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/api-keys/{apiKeyId}", Call.Mode.KEYED, options, 204).path("apiKeyId", apiKeyId));
  }

  /**
   * Replaces the secret of an API key of the caller. The previous secret stays valid for {@code overlapMinutes}, so that programs can change
   * over without a failure. Older ones stop working at once.
   * <p><code>POST /api/v1/api-keys/{apiKeyId}/rotate</code>. Requires {@code config:write}.
   */
  public ApiKeyWithSecret rotate(String apiKeyId, ApiKeyRotation body, CallOption... options) {
    return caller.fetch(ApiKeyWithSecret.class, new Call("POST", "/api/v1/api-keys/{apiKeyId}/rotate", Call.Mode.PLAIN, options, 200).path("apiKeyId", apiKeyId).json(body));
  }
}
