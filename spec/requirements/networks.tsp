using Protocol;

namespace Diminuendo;

/** Connections before authentication. */
@requirements("gateway")
enum UpgradeRules {
  /**
   * An upgrade with an `Origin` that offers no subprotocol which the response may name, for example only a token, fails with 400.
   * Otherwise the browser would close the connection without a reason.
   */
  `WS-UPGRADE-1`,

  /** Before authentication, frames of up to `unauthenticatedFrameBytes` are accepted. A larger one fails with `MESSAGE_TOO_LARGE` and close code 1009. */
  `WS-UPGRADE-2`,
}

/** Caches and proxies between a client and the gateway. */
@requirements("rest")
enum NetworkRules {
  /** A GET whose `If-None-Match` is `*` or lists the current `ETag`, weak or strong, is answered with 304, that `ETag` and no body. */
  `REST-CACHE-1`,

  /**
   * A write that takes preconditions, and whose `If-None-Match` lists the current `ETag` or is `*` while the resource exists, fails with
   * 412 `PRECONDITION_FAILED` and changes nothing.
   */
  `REST-CACHE-2`,

  /** `If-Match` accepts lists of tags, and tags that a proxy has made weak. */
  `REST-CACHE-3`,

  /** Streams of server-sent events have the header `X-Accel-Buffering: no`. An empty `Last-Event-ID` is ignored. */
  `REST-PROXY-1`,
}
