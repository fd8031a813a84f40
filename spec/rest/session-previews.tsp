using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** Request body for opening a preview. It has either `port` or `path`. */
model NewSessionPreview {
  /** Port of an HTTP server of the session. It does not have to listen yet. */
  port?: TcpPort;

  /** With `port`: the path to which the link leads, with its query and fragment. By default `/`. */
  @maxLength(2000)
  @pattern("^/")
  page?: string;

  /**
   * File to show, relative to the workspace. Its page can load the other files of the workspace, except for hidden ones.
   *
   * An address that ends with `/` leads to `index.html`. Symlinks that leave the workspace are not served.
   */
  @minLength(1)
  path?: WorkspacePath;
}

/** A link to a preview. */
model SessionPreview {
  /** Opens the preview in a browser, once. Its host serves only this port of this session, or only its files. */
  @maxLength(2000)
  @secret
  url: string;

  /** Time until which the link can be opened. */
  expiresAt: Instant;
}

/** Previews of sessions. */
@requirements("rest")
enum SessionPreviewRules {
  /** A request for a preview with both `port` and `path`, or with neither, fails with `INVALID_MESSAGE`. */
  `REST-PREVIEW-1`,
}

@route("/api/v1/sessions/{sessionId}/previews")
@tag("Sessions")
interface SessionPreviews {
  /**
   * Creates a link that shows a server or a file of the session in a browser, on a separate origin. The link is valid once, within
   * `previewLink`. The browser then has access for `previewAccess`, as long as the caller keeps the permission. Fails with `INVALID_STATE`
   * outside of development mode if the gateway has no `PREVIEW_DOMAIN`.
   *
   * In a session with personal keys, only its creator can open a port. The link sets a cookie for this host, which the previewed server
   * never receives. Open connections close when the user signs out or loses the permission, and when the session is archived or deleted. In
   * a frame, browsers keep only those cookies of the application that have `SameSite=None`.
   */
  @summary("Creates a preview")
  @post
  @permission(Permission.sessionWrite)
  @sessionScoped
  @raises(
    ErrorCode.INVALID_JSON,
    ErrorCode.MESSAGE_TOO_LARGE,
    ErrorCode.SESSION_NOT_FOUND,
    ErrorCode.SESSION_ARCHIVED,
    ErrorCode.INVALID_STATE,
    ErrorCode.FILE_NOT_FOUND,
    ErrorCode.FILE_TOO_LARGE,
    ErrorCode.PATH_OUTSIDE_WORKSPACE
  )
  create(@path sessionId: SessionId, @body body: NewSessionPreview): {
    @statusCode _: 201;

    @body body: SessionPreview;
  } | Problem;
}
