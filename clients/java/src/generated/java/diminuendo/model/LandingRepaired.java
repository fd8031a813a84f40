// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Present if it has landed with repairs since the last approval: the trees without and with them, for a diff or patch of the session.
 * @param from The approved work, merged with the base. It has markers where they conflict.
 * @param to The tested files.
 */
public record LandingRepaired(
    String from,
    String to) {}
