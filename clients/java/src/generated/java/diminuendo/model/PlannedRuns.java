// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * Planned times of runs.
 * @param items Planned times, the next one first.
 */
public record PlannedRuns(
    List<Instant> items) {}
