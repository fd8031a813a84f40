// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#gateways}. */
public final class GatewaysService {
  private final Caller caller;

  GatewaysService(Caller caller) { this.caller = caller; }

  /**
   * Lists the running gateways.
   * <p>{@code GET /api/v1/gateways}.
   */
  public GatewayPage list(GatewaysListParams params, CallOption... options) {
    return caller.fetch(GatewayPage.class, new Call("GET", "/api/v1/gateways", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the running gateways.
   * <p>{@code GET /api/v1/gateways}.
   */
  public GatewayPage list(CallOption... options) {
    return caller.fetch(GatewayPage.class, new Call("GET", "/api/v1/gateways", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/gateways}, and loads the pages on demand. */
  public Items<GatewayStatus> listAll(GatewaysListParams params, CallOption... options) {
    return new Items<>(caller, GatewayStatus.class, () -> new Call("GET", "/api/v1/gateways", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/gateways}, and loads the pages on demand. */
  public Items<GatewayStatus> listAll(CallOption... options) {
    return new Items<>(caller, GatewayStatus.class, () -> new Call("GET", "/api/v1/gateways", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns a running gateway. Fails with {@code NOT_FOUND} once it has ended.
   * <p><code>GET /api/v1/gateways/{gatewayId}</code>.
   */
  public GatewayStatus read(String gatewayId, CallOption... options) {
    return caller.fetch(GatewayStatus.class, new Call("GET", "/api/v1/gateways/{gatewayId}", Call.Mode.PLAIN, options, 200).path("gatewayId", gatewayId));
  }

  /**
   * Shuts a gateway down after its running turns have ended. Its {@code /ready} fails at once, and it starts no further turn. Its clients receive
   * {@code server_shutdown} and resume at other gateways; without others they stay connected until the end. Turns that still run after
   * {@code DRAIN_TIME} end as in a shutdown. A gateway keeps running while it has {@code unstoredSessions}. A drain cannot be cancelled. Fails with
   * {@code CONFLICT} if the gateway does not answer.
   * <p><code>POST /api/v1/gateways/{gatewayId}/drain</code>.
   */
  public GatewayStatus drain(String gatewayId, GatewaysDrainParams params, CallOption... options) {
    return caller.fetch(GatewayStatus.class, new Call("POST", "/api/v1/gateways/{gatewayId}/drain", Call.Mode.KEYED, options, 202).path("gatewayId", gatewayId).query("acceptLoss", params.acceptLoss()));
  }

  /**
   * Shuts a gateway down after its running turns have ended. Its {@code /ready} fails at once, and it starts no further turn. Its clients receive
   * {@code server_shutdown} and resume at other gateways; without others they stay connected until the end. Turns that still run after
   * {@code DRAIN_TIME} end as in a shutdown. A gateway keeps running while it has {@code unstoredSessions}. A drain cannot be cancelled. Fails with
   * {@code CONFLICT} if the gateway does not answer.
   * <p><code>POST /api/v1/gateways/{gatewayId}/drain</code>.
   */
  public GatewayStatus drain(String gatewayId, CallOption... options) {
    return caller.fetch(GatewayStatus.class, new Call("POST", "/api/v1/gateways/{gatewayId}/drain", Call.Mode.KEYED, options, 202).path("gatewayId", gatewayId));
  }

  /**
   * Lists the claims of the gateways.
   * <p>{@code GET /api/v1/claims}.
   */
  public GatewayClaimPage listClaims(GatewaysListClaimsParams params, CallOption... options) {
    return caller.fetch(GatewayClaimPage.class, new Call("GET", "/api/v1/claims", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("gatewayId", params.gatewayId()).query("kind", params.kind()));
  }

  /**
   * Lists the claims of the gateways.
   * <p>{@code GET /api/v1/claims}.
   */
  public GatewayClaimPage listClaims(CallOption... options) {
    return caller.fetch(GatewayClaimPage.class, new Call("GET", "/api/v1/claims", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/claims}, and loads the pages on demand. */
  public Items<GatewayClaim> listClaimsAll(GatewaysListClaimsParams params, CallOption... options) {
    return new Items<>(caller, GatewayClaim.class, () -> new Call("GET", "/api/v1/claims", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()).query("gatewayId", params.gatewayId()).query("kind", params.kind()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/claims}, and loads the pages on demand. */
  public Items<GatewayClaim> listClaimsAll(CallOption... options) {
    return new Items<>(caller, GatewayClaim.class, () -> new Call("GET", "/api/v1/claims", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Lists the gateways that have ended recently, with those that took over from them.
   * <p>{@code GET /api/v1/takeovers}.
   */
  public TakeoverPage listTakeovers(GatewaysListTakeoversParams params, CallOption... options) {
    return caller.fetch(TakeoverPage.class, new Call("GET", "/api/v1/takeovers", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the gateways that have ended recently, with those that took over from them.
   * <p>{@code GET /api/v1/takeovers}.
   */
  public TakeoverPage listTakeovers(CallOption... options) {
    return caller.fetch(TakeoverPage.class, new Call("GET", "/api/v1/takeovers", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/takeovers}, and loads the pages on demand. */
  public Items<Takeover> listTakeoversAll(GatewaysListTakeoversParams params, CallOption... options) {
    return new Items<>(caller, Takeover.class, () -> new Call("GET", "/api/v1/takeovers", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/takeovers}, and loads the pages on demand. */
  public Items<Takeover> listTakeoversAll(CallOption... options) {
    return new Items<>(caller, Takeover.class, () -> new Call("GET", "/api/v1/takeovers", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Lists what other gateways have taken over from one that has ended. The list of a running gateway is empty.
   * <p><code>GET /api/v1/takeovers/{gatewayId}/moves</code>.
   */
  public TakeoverMovePage listMoves(String gatewayId, GatewaysListMovesParams params, CallOption... options) {
    return caller.fetch(TakeoverMovePage.class, new Call("GET", "/api/v1/takeovers/{gatewayId}/moves", Call.Mode.PLAIN, options, 200).path("gatewayId", gatewayId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists what other gateways have taken over from one that has ended. The list of a running gateway is empty.
   * <p><code>GET /api/v1/takeovers/{gatewayId}/moves</code>.
   */
  public TakeoverMovePage listMoves(String gatewayId, CallOption... options) {
    return caller.fetch(TakeoverMovePage.class, new Call("GET", "/api/v1/takeovers/{gatewayId}/moves", Call.Mode.PLAIN, options, 200).path("gatewayId", gatewayId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/takeovers/{gatewayId}/moves</code>, and loads the pages on demand. */
  public Items<TakeoverMove> listMovesAll(String gatewayId, GatewaysListMovesParams params, CallOption... options) {
    return new Items<>(caller, TakeoverMove.class, () -> new Call("GET", "/api/v1/takeovers/{gatewayId}/moves", Call.Mode.PLAIN, options, 200).path("gatewayId", gatewayId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/takeovers/{gatewayId}/moves</code>, and loads the pages on demand. */
  public Items<TakeoverMove> listMovesAll(String gatewayId, CallOption... options) {
    return new Items<>(caller, TakeoverMove.class, () -> new Call("GET", "/api/v1/takeovers/{gatewayId}/moves", Call.Mode.PLAIN, options, 200).path("gatewayId", gatewayId));
  }
}
