// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The host grants of a session, and the caller's means to add one.
 * @param grants The grants of the session, then those of its repository, each oldest first.
 * @param scopes The scopes in which the caller can permit the given host, or hosts in general.
 * @param reason The reason why {@code scopes} is empty, in plain text. Optional.
 */
public record SessionHostAccess(
    List<HostGrant> grants,
    List<String> scopes,
    String reason) {}
