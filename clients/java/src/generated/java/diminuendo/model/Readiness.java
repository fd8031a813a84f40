// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Result of the readiness probe.
 * @param status {@code failed} if a required dependency is unavailable. Values: {@code ok}, {@code failed}.
 * @param checks Results for the individual dependencies.
 */
public record Readiness(
    String status,
    List<DependencyCheck> checks) {}
