// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#retention}. */
public final class RetentionService {
  private final Caller caller;

  RetentionService(Caller caller) { this.caller = caller; }

  /**
   * Returns the sessions that a retention policy of the tenant would archive or delete now. Changes nothing.
   * <p>{@code POST /api/v1/retention/preview}. Requires {@code config:manage} and {@code session:read}.
   */
  public RetentionPreview preview(RetentionPreviewRequest body, CallOption... options) {
    return caller.fetch(RetentionPreview.class, new Call("POST", "/api/v1/retention/preview", Call.Mode.KEYED, options, 200).json(body));
  }

  /**
   * Returns the sessions that a retention policy of an automation would archive or delete now. Changes nothing.
   * <p><code>POST /api/v1/automations/{automationId}/retention/preview</code>. Requires {@code automation:read} and {@code session:read}.
   */
  public RetentionPreview previewAutomation(String automationId, RetentionPreviewRequest body, CallOption... options) {
    return caller.fetch(RetentionPreview.class, new Call("POST", "/api/v1/automations/{automationId}/retention/preview", Call.Mode.KEYED, options, 200).path("automationId", automationId).json(body));
  }
}
