// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;

/**
 * Something that has changed its owner in a takeover.
 * @param kind Kind, for example {@code session}. New versions of the gateway add kinds.
 * @param id Identifies it among those of its kind; for a session, the session's ID.
 * @param tenantId Null if it belongs to no tenant.
 * @param to The gateway that has taken it over.
 * @param movedAt Time at which it was taken over.
 */
public record TakeoverMove(
    String kind,
    String id,
    @JsonInclude String tenantId,
    GatewayReference to,
    Instant movedAt) {}
