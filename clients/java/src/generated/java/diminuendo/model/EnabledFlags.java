// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Flags that are on for a tenant.
 * @param flags Names of the flags in alphabetical order.
 */
public record EnabledFlags(
    List<String> flags) {}
