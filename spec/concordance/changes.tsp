using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Concordance;

@route("/api/v1/changes")
@tag("Changes")
interface Changes {
  /** Lists the changes after a revision, each exactly once. With `waitMs`, waits for a change if there is none yet. */
  @summary("Lists the changes after a revision")
  @get
  @access(Access.read)
  @raises(ErrorCode.COMPACTED, ErrorCode.NO_LEADER)
  list(
    /** Return only changes in this namespace and the namespaces below it. */
    @query `namespace`: Namespace,

    /** Return only changes with higher revisions. Fails with `COMPACTED` if they are no longer available. */
    @query since: Revision,

    /** Cluster that `since` comes from. If this node belongs to another cluster, the request fails with `COMPACTED`. */
    @query clusterId?: ClusterId,

    /** Maximum number of changes to return. Exceeded if necessary to keep the changes of a batch together. */
    @query
    @minValue(1)
    @maxValue(1000)
    limit?: safeint = 1000,

    /** Maximum time to wait for a change, in milliseconds. If it expires, the response contains no changes. */
    @query
    @minValue(0)
    @maxValue(30000)
    waitMs?: safeint = 0,
  ): ChangePage | Failure;
}
