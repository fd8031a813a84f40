// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.time.Duration;
import java.util.Set;

/** Values of the specification that the hand-written code needs. */
final class Spec {
  static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(30000);

  static final Set<String> RETRYABLE_CODES = Set.of("AUTH_RATE_LIMITED", "RATE_LIMITED", "TURN_IN_PROGRESS", "OBJECTS_UNAVAILABLE", "QUEUE_FULL", "TURN_TIMED_OUT", "AGENT_UNAVAILABLE", "AGENT_FAILED", "UPSTREAM_TIMEOUT", "GATEWAY_RESTARTED", "ROOM_FULL", "TENANT_SUSPENDED", "INTEGRATION_UNAVAILABLE", "CONFIG_UNAVAILABLE", "SLOW_CONSUMER", "SHUTTING_DOWN", "OWNER_UNAVAILABLE", "INTERNAL");

  private Spec() {}
}
