// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionDeliveryWays}. */
public final class SessionDeliveryWaysService {
  private final Caller caller;

  SessionDeliveryWaysService(Caller caller) { this.caller = caller; }

  /**
   * Returns the ways to deliver the work of a session. Clients keep the user's choice in the preference {@code delivery.REPOSITORY_ID}.
   * <p><code>GET /api/v1/sessions/{sessionId}/delivery-ways</code>. Requires {@code session:read}.
   */
  public DeliveryWays read(String sessionId, CallOption... options) {
    return caller.fetch(DeliveryWays.class, new Call("GET", "/api/v1/sessions/{sessionId}/delivery-ways", Call.Mode.PLAIN, options, 200).path("sessionId", sessionId));
  }
}
