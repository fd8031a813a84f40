import "@typespec/http";
import "@typespec/openapi";
import "@typespec/json-schema";
import "@diminuendo/typespec-protocol";

import "./scalars.tsp";
import "./limits.tsp";
import "./errors.tsp";
import "./entries.tsp";
import "./kv.tsp";
import "./changes.tsp";
import "./cluster.tsp";
import "./operations.tsp";
import "./requirements.tsp";
import "./stream.tsp";
import "./stream-kv.tsp";
import "./stream-watch.tsp";
import "./stream-cluster.tsp";
import "./raft.tsp";

using TypeSpec.Http;
using TypeSpec.OpenAPI;
using TypeSpec.JsonSchema;

/**
 * Replicated configuration store. An acknowledged write is never lost, and every subscriber receives each change exactly once
 * and in order.
 *
 * Writes are linearizable. An acknowledged write survives the loss of any minority of the nodes, and a crash of all nodes at
 * once. By default, reads are served by the node that receives them and may be slightly out of date; with
 * `consistency=linearizable` they are linearizable, too. Any node accepts any request and forwards to the leader what only the
 * leader can do.
 *
 * Over REST, send the API key as `Authorization: Bearer`. Without a valid key, all requests except health, readiness and the
 * API documents fail with `UNAUTHORIZED`. With a read-only key, all changes and the backup fail with `READ_ONLY`. Errors have
 * the form `{"error": {"code", "message", …}}`. In paths, namespace and key are one percent-encoded segment each.
 */
@service(#{ title: "Concordance" })
@info(#{ license: #{ name: "MIT", identifier: "MIT" }, contact: #{ name: "Diminuendo" } })
// Decorators apply from the bottom up: the last tag here is the first one in the OpenAPI document.
@tagMetadata("Operations", #{ description: "Backups, probes, metrics and API descriptions." })
@tagMetadata("Cluster", #{ description: "Nodes, their roles, and changes of the membership." })
@tagMetadata("Changes", #{ description: "Changes since a revision." })
@tagMetadata("Entries", #{ description: "Reading and writing entries, individually or in batches." })
@server("http://127.0.0.1:4100", "Local node")
@useAuth(BearerAuth)
@jsonSchema
@Protocol.raises(
  ErrorCode.INVALID_REQUEST,
  ErrorCode.UNAUTHORIZED,
  ErrorCode.STORAGE_FAILED,
  ErrorCode.SHUTTING_DOWN,
  ErrorCode.INTERNAL
)
@Protocol.protocol(#{
  name: "concordance",
  version: 1,
  supportedVersions: #[1],
  subprotocolPrefix: "concordance.v",
})
namespace Concordance;
