// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Work of a gateway in a cluster: a {@code front} serves clients, a {@code worker} runs sessions, {@code all} does both. Later versions may add others. The
 * public port of a worker serves only {@code /health}, {@code /ready} and {@code /metrics}.
 * <ul>
 * <li>A resumable upload continues at any front. The front that gets its last request needs room for the whole file.
 * <li>An export runs on any gateway, which needs room for the archive and two sessions.
 * <li>While the bucket is unavailable, requests for uploads, skills and exports fail with {@code OBJECTS_UNAVAILABLE}, and their jobs are retried.
 * <li>A preview returns status 503 while its worker does not answer, and 410 once its session has moved.
 * <li>A sign-out of an agent or a revoked host applies to all workers before the request is answered, with a wait of at most 10 seconds. A worker that was down removes its copies when it starts.
 * <li>A worker removes its copy of a session after {@code workspaceIdle}, or when the session has changed elsewhere.
 * </ul>
 * <p>An export loads each session that has a repository on a worker, to take a checkpoint. If no worker fits, the archive has the session's
 * files, and the export reports if their repository is incomplete. An editor that provides files or terminals by ACP loses them when its
 * front ends. An AG-UI run is not stopped by that, even with {@code whenDisconnected}.
 */
public final class GatewayRole {
  public static final String ALL = "all";
  public static final String FRONT = "front";
  public static final String WORKER = "worker";

  private GatewayRole() {}
}
