// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.Variant;

/** An event of the audit's stream. */
@Variant(type = AuditEntry.class, field = "specversion", value = "1.0")
@Variant(type = ServerShutdown.class, field = "type", value = "server_shutdown")
public sealed interface AuditStreamEvent permits AuditEntry, ServerShutdown, Unknown {
  /** Name of the variant in JSON. */
  String type();
}
