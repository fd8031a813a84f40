// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;

/**
 * Preferences of the caller. {@code config/*} on {@code /acp} accesses the same entries in the scope {@code user}.
 * @param preferences Values of any JSON type by key.
 */
public record Preferences(
    Map<String, Object> preferences) {}
