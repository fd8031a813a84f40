// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.Variant;

/** An event of the journal's stream. */
@Variant(type = JournalEntry.class, field = "specversion", value = "1.0")
@Variant(type = ServerShutdown.class, field = "type", value = "server_shutdown")
public sealed interface JournalStreamEvent permits JournalEntry, ServerShutdown, Unknown {
  /** Name of the variant in JSON. */
  String type();
}
