// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.io.InputStream;

/** The endpoints of {@link Services#fileLinks}. */
public final class FileLinksService {
  private final Caller caller;

  FileLinksService(Caller caller) { this.caller = caller; }

  /**
   * Downloads a file by a signed link. Fails with {@code FORBIDDEN} if the link is invalid or has expired, or if its signer may no longer read
   * the file.
   * <p><code>GET /api/v1/links/{token}</code>.
   */
  public InputStream content(String token, FileLinksContentParams params, CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/links/{token}", Call.Mode.PLAIN, options, 200, 206).path("token", token).header("range", params.range()).header("if-range", params.ifRange()));
  }

  /**
   * Downloads a file by a signed link. Fails with {@code FORBIDDEN} if the link is invalid or has expired, or if its signer may no longer read
   * the file.
   * <p><code>GET /api/v1/links/{token}</code>.
   */
  public InputStream content(String token, CallOption... options) {
    return caller.download(new Call("GET", "/api/v1/links/{token}", Call.Mode.PLAIN, options, 200, 206).path("token", token));
  }
}
