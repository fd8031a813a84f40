// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.model.*;
import java.io.InputStream;

/** The endpoints of {@link Services#operations}. */
public final class OperationsService {
  private final Caller caller;

  OperationsService(Caller caller) { this.caller = caller; }

  /**
   * Liveness probe. Does not check dependencies.
   * <p>{@code GET /health}.
   */
  public Health health(CallOption... options) {
    return caller.fetch(Health.class, new Call("GET", "/health", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Readiness probe. Reports the status and latency of each dependency. The HTTP status is 503 if a required dependency is
   * unavailable.
   * <p>{@code GET /ready}.
   */
  public Readiness ready(CallOption... options) {
    return caller.fetch(Readiness.class, new Call("GET", "/ready", Call.Mode.PLAIN, options, 200, 503));
  }

  /**
   * Returns metrics in the Prometheus text format.
   * <p>{@code GET /metrics}.
   */
  public InputStream metrics(CallOption... options) {
    return caller.download(new Call("GET", "/metrics", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns the OpenAPI document of this API.
   * <p>{@code GET /api/v1/openapi.json}.
   */
  public JsonNode openapi(CallOption... options) {
    return caller.fetch(JsonNode.class, new Call("GET", "/api/v1/openapi.json", Call.Mode.PLAIN, options, 200));
  }
}
