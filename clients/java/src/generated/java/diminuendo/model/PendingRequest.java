// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.Variant;

/** A question or permission request that waits for an answer. */
@Variant(type = QuestionRequested.class, field = "type", value = "question_requested")
@Variant(type = PermissionRequested.class, field = "type", value = "permission_requested")
public sealed interface PendingRequest permits QuestionRequested, PermissionRequested, Unknown {
  /** Name of the variant in JSON. */
  String type();

  /** Position in the log. */
  long seq();
}
