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
    String reason) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String status;
    private double latencyMs;
    private boolean required;
    private String reason;

    private Builder() {}

    /** Name of the dependency, for example {@code storage}. */
    public Builder name(String value) { this.name = value; return this; }
    /** {@code failed} if the check reported an error or took longer than 2 seconds. Values: {@code ok}, {@code failed}. */
    public Builder status(String value) { this.status = value; return this; }
    /** Duration of the check in milliseconds. */
    public Builder latencyMs(double value) { this.latencyMs = value; return this; }
    /** If true, the gateway is not ready without this dependency. */
    public Builder required(boolean value) { this.required = value; return this; }
    /** Cause of the failure, if an operator can fix it: the addresses that were tried and how each of them responded. Optional. */
    public Builder reason(String value) { this.reason = value; return this; }

    public DependencyCheck build() { return new DependencyCheck(name, status, latencyMs, required, reason); }
  }
}
