// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Result of checking a dependency of the gateway.
 * @param name Name of the dependency, for example {@code storage}.
 * @param status {@code failed} if the check reported an error or took longer than 2 seconds. Values: {@code ok}, {@code failed}.
 * @param latencyMs Duration of the check in milliseconds.
 * @param required If true, the gateway is not ready without this dependency.
 * @param reason Cause of the failure, if an operator can fix it: the addresses that were tried and how each of them responded. Optional.
 */
public record DependencyCheck(
    String name,
    String status,
    double latencyMs,
    boolean required,
    String reason) {}
