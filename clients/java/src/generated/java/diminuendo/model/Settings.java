// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Map;

/**
 * Settings of the tenant. {@code config/*} on {@code /acp} accesses the same entries in the scope {@code tenant}.
 * @param settings Values of any JSON type by key.
 */
public record Settings(
    Map<String, Object> settings) {}
