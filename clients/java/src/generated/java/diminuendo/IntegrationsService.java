// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#integrations}. */
public final class IntegrationsService {
  private final Caller caller;

  IntegrationsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the services that the tenant can connect, by name, with the state of each connection.
   * <p>{@code GET /api/v1/integrations}. Requires {@code config:read}.
   */
  public IntegrationPage list(IntegrationsListParams params, CallOption... options) {
    return caller.fetch(IntegrationPage.class, new Call("GET", "/api/v1/integrations", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the services that the tenant can connect, by name, with the state of each connection.
   * <p>{@code GET /api/v1/integrations}. Requires {@code config:read}.
   */
  public IntegrationPage list(CallOption... options) {
    return caller.fetch(IntegrationPage.class, new Call("GET", "/api/v1/integrations", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/integrations}, and loads the pages on demand. */
  public Items<Integration> listAll(IntegrationsListParams params, CallOption... options) {
    return new Items<>(caller, Integration.class, () -> new Call("GET", "/api/v1/integrations", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/integrations}, and loads the pages on demand. */
  public Items<Integration> listAll(CallOption... options) {
    return new Items<>(caller, Integration.class, () -> new Call("GET", "/api/v1/integrations", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns an integration. Fails with {@code NOT_FOUND} if the gateway does not support the service.
   * <p><code>GET /api/v1/integrations/{integration}</code>. Requires {@code config:read}.
   */
  public Integration read(String integration, CallOption... options) {
    return caller.fetch(Integration.class, new Call("GET", "/api/v1/integrations/{integration}", Call.Mode.PLAIN, options, 200).path("integration", integration));
  }

  /**
   * Connects a service, or changes its connection. The gateway asks the service first, and fails with {@code INVALID_MESSAGE} if the service
   * rejects the token or the key.
   * <p><code>PUT /api/v1/integrations/{integration}</code>. Requires {@code integration:manage}.
   */
  public Integration write(String integration, NewIntegration body, CallOption... options) {
    return caller.fetch(Integration.class, new Call("PUT", "/api/v1/integrations/{integration}", Call.Mode.PLAIN, options, 200).path("integration", integration).json(body));
  }

  /**
   * Disconnects a service and deletes its secrets. Fails with {@code NOT_FOUND} if it is not connected.
   * <p><code>DELETE /api/v1/integrations/{integration}</code>. Requires {@code integration:manage}.
   */
  public void delete(String integration, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/integrations/{integration}", Call.Mode.PLAIN, options, 204).path("integration", integration));
  }
}
