// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * An installation of an agent program by the gateway.
 * @param version Version of the program's package.
 * @param state After {@code failed}, agents start the same version as before. Values: {@code running}, {@code complete}, {@code failed}.
 * @param message Progress, result or reason of the failure, for people.
 * @param startedAt Time at which the installation began.
 */
public record ProgramInstallation(
    String version,
    String state,
    String message,
    Instant startedAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String version;
    private String state;
    private String message;
    private Instant startedAt;

    private Builder() {}

    /** Version of the program's package. */
    public Builder version(String value) { this.version = value; return this; }
    /** After {@code failed}, agents start the same version as before. Values: {@code running}, {@code complete}, {@code failed}. */
    public Builder state(String value) { this.state = value; return this; }
    /** Progress, result or reason of the failure, for people. */
    public Builder message(String value) { this.message = value; return this; }
    /** Time at which the installation began. */
    public Builder startedAt(Instant value) { this.startedAt = value; return this; }

    public ProgramInstallation build() { return new ProgramInstallation(version, state, message, startedAt); }
  }
}
