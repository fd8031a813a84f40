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
    Instant startedAt) {}
