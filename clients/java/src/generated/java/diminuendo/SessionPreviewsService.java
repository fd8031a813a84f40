// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#sessionPreviews}. */
public final class SessionPreviewsService {
  private final Caller caller;

  SessionPreviewsService(Caller caller) { this.caller = caller; }

  /**
   * Creates a link that shows a server or a file of the session in a browser, on a separate origin. The link is valid once, within
   * {@code previewLink}. The browser then has access for {@code previewAccess}, as long as the caller keeps the permission. Fails with {@code INVALID_STATE}
   * outside of development mode if the gateway has no {@code PREVIEW_DOMAIN}.
   * <p>In a session with personal keys, only its creator can open a port. The link sets a cookie for this host, which the previewed server
   * never receives. Open connections close when the user signs out or loses the permission, and when the session is archived or deleted. In
   * a frame, browsers keep only those cookies of the application that have {@code SameSite=None}.
   * <p><code>POST /api/v1/sessions/{sessionId}/previews</code>. Requires {@code session:write}.
   */
  public SessionPreview create(String sessionId, NewSessionPreview body, CallOption... options) {
    return caller.fetch(SessionPreview.class, new Call("POST", "/api/v1/sessions/{sessionId}/previews", Call.Mode.PLAIN, options, 201).path("sessionId", sessionId).json(body));
  }
}
