using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Concordance;

/** Result of the liveness probe. */
model Health {
  ok: true;
}

/** Result of the readiness probe. */
model Readiness {
  /** True if the node can serve requests. */
  ok: boolean;
}

/** A streamed response body. */
model Stream<MediaType extends string> {
  @header contentType: MediaType;

  @body body: bytes;
}

@route("/api/v1/snapshot")
@tag("Operations")
interface Snapshot {
  /**
   * Downloads a backup. It is a consistent SQLite file with the whole state of the node. Requires a key with write access,
   * because it contains all entries. `concordance restore` starts a new cluster from it.
   *
   * It has every write that was acknowledged before the request, so it fails with `NO_LEADER` unless a leader confirms the state.
   * For a cluster that has permanently lost its majority, use `concordance recover`.
   */
  @get
  @access(Access.write)
  @raises(ErrorCode.READ_ONLY, ErrorCode.NO_LEADER)
  read(): Stream<"application/vnd.sqlite3"> | Failure;
}

@route("")
@tag("Operations")
interface Operations {
  /** Liveness probe. Does not check other nodes or the disk. */
  @get
  @route("/api/v1/health")
  @useAuth(NoAuth)
  @access(Access.none)
  health(): Health;

  /**
   * Readiness probe. The HTTP status is 503 if the node knows no leader, was removed from the cluster, or cannot write to its
   * disk.
   */
  @get
  @route("/api/v1/ready")
  @useAuth(NoAuth)
  @access(Access.none)
  ready(): Readiness | {
    @statusCode _: 503;

    @body body: Readiness;
  };

  /** Returns metrics in the Prometheus text format. */
  @summary("Returns metrics")
  @get
  @route("/metrics")
  @access(Access.read)
  metrics(): Stream<"text/plain"> | Failure;

  /** Returns the OpenAPI document of this API. */
  @get
  @route("/api/v1/openapi.json")
  @useAuth(NoAuth)
  @access(Access.none)
  openapi(): {
    @body body: Record<unknown>;
  };

  /** Returns the OpenRPC document of `/stream`. */
  @get
  @route("/api/v1/openrpc.json")
  @useAuth(NoAuth)
  @access(Access.none)
  openrpc(): {
    @body body: Record<unknown>;
  };
}
