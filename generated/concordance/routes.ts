// Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.

import type { OperationResult, Parameter } from "../runtime/operation-types.ts";
import type { Validator } from "../runtime/validation.ts";
import * as bodies from "./body-validators.js";
import type * as handler from "./operations.ts";
import * as parameters from "./parameter-validators.js";
import {
  serializeBatchResult,
  serializeChangePage,
  serializeClusterStatus,
  serializeDeleteResult,
  serializeEntry,
  serializeEntryPage,
  serializeHealth,
  serializeNamespacePage,
  serializeReadiness,
} from "./serializers.ts";

/** Description of an endpoint for the request pipeline. */
export interface RouteRow {
  /** Resource and operation, for logs and metrics. */
  readonly operation: string;
  readonly method: string;
  readonly path: string;
  /** Access level that the caller's key requires. */
  readonly access: "none" | "read" | "write";
  /** Accepts `forward`: the request may have to be answered by another node. */
  readonly forwardable: boolean;
  readonly parameters: readonly Parameter[];
  readonly validators: { readonly path?: Validator; readonly query?: Validator; readonly header?: Validator; readonly body?: Validator };
  /** Serializers by status; null if the body is empty, a stream, or has no named type. */
  readonly serializers: Readonly<Record<number, ((body: never) => string) | null>>;
  readonly handle: <Call>(operations: handler.Operations<Call>, input: object, call: Call) => Promise<OperationResult>;
}

/** All endpoints. */
export const ROUTES: readonly RouteRow[] = [
  {
    operation: "Kv.list",
    method: "GET",
    path: "/api/v1/kv/:namespace",
    access: "read",
    forwardable: true,
    parameters: [{ name: "namespace", wireName: "namespace", in: "path" }, { name: "prefix", wireName: "prefix", in: "query" }, { name: "limit", wireName: "limit", in: "query" }, { name: "cursor", wireName: "cursor", in: "query" }, { name: "consistency", wireName: "consistency", in: "query" }, { name: "forward", wireName: "forward", in: "query" }],
    validators: { path: parameters.KvList_path, query: parameters.KvList_query },
    serializers: { 200: serializeEntryPage },
    handle: (operations, input, call) => operations.kv.list(input as handler.KvListInput, call),
  },
  {
    operation: "Kv.get",
    method: "GET",
    path: "/api/v1/kv/:namespace/:key",
    access: "read",
    forwardable: true,
    parameters: [{ name: "namespace", wireName: "namespace", in: "path" }, { name: "key", wireName: "key", in: "path" }, { name: "ifMatch", wireName: "if-match", in: "header" }, { name: "ifNoneMatch", wireName: "if-none-match", in: "header" }, { name: "cas", wireName: "cas", in: "query" }, { name: "consistency", wireName: "consistency", in: "query" }, { name: "forward", wireName: "forward", in: "query" }],
    validators: { path: parameters.KvGet_path, query: parameters.KvGet_query, header: parameters.KvGet_header },
    serializers: { 200: serializeEntry, 304: null },
    handle: (operations, input, call) => operations.kv.get(input as handler.KvGetInput, call),
  },
  {
    operation: "Kv.set",
    method: "PUT",
    path: "/api/v1/kv/:namespace/:key",
    access: "write",
    forwardable: true,
    parameters: [{ name: "namespace", wireName: "namespace", in: "path" }, { name: "key", wireName: "key", in: "path" }, { name: "ifMatch", wireName: "if-match", in: "header" }, { name: "ifNoneMatch", wireName: "if-none-match", in: "header" }, { name: "cas", wireName: "cas", in: "query" }, { name: "forward", wireName: "forward", in: "query" }],
    validators: { path: parameters.KvSet_path, query: parameters.KvSet_query, header: parameters.KvSet_header, body: bodies.KvSet_body },
    serializers: { 200: serializeEntry },
    handle: (operations, input, call) => operations.kv.set(input as handler.KvSetInput, call),
  },
  {
    operation: "Kv.delete",
    method: "DELETE",
    path: "/api/v1/kv/:namespace/:key",
    access: "write",
    forwardable: true,
    parameters: [{ name: "namespace", wireName: "namespace", in: "path" }, { name: "key", wireName: "key", in: "path" }, { name: "actor", wireName: "actor", in: "query" }, { name: "ifMatch", wireName: "if-match", in: "header" }, { name: "ifNoneMatch", wireName: "if-none-match", in: "header" }, { name: "cas", wireName: "cas", in: "query" }, { name: "forward", wireName: "forward", in: "query" }],
    validators: { path: parameters.KvDelete_path, query: parameters.KvDelete_query, header: parameters.KvDelete_header },
    serializers: { 200: serializeDeleteResult },
    handle: (operations, input, call) => operations.kv.delete(input as handler.KvDeleteInput, call),
  },
  {
    operation: "Batch.apply",
    method: "POST",
    path: "/api/v1/batch",
    access: "write",
    forwardable: true,
    parameters: [{ name: "ifMatch", wireName: "if-match", in: "header" }, { name: "forward", wireName: "forward", in: "query" }],
    validators: { query: parameters.BatchApply_query, header: parameters.BatchApply_header, body: bodies.BatchApply_body },
    serializers: { 200: serializeBatchResult },
    handle: (operations, input, call) => operations.batch.apply(input as handler.BatchApplyInput, call),
  },
  {
    operation: "Namespaces.list",
    method: "GET",
    path: "/api/v1/namespaces",
    access: "read",
    forwardable: true,
    parameters: [{ name: "namespace", wireName: "namespace", in: "query" }, { name: "limit", wireName: "limit", in: "query" }, { name: "cursor", wireName: "cursor", in: "query" }, { name: "consistency", wireName: "consistency", in: "query" }, { name: "forward", wireName: "forward", in: "query" }],
    validators: { query: parameters.NamespacesList_query },
    serializers: { 200: serializeNamespacePage },
    handle: (operations, input, call) => operations.namespaces.list(input as handler.NamespacesListInput, call),
  },
  {
    operation: "Changes.list",
    method: "GET",
    path: "/api/v1/changes",
    access: "read",
    forwardable: false,
    parameters: [{ name: "namespace", wireName: "namespace", in: "query" }, { name: "since", wireName: "since", in: "query" }, { name: "clusterId", wireName: "clusterId", in: "query" }, { name: "limit", wireName: "limit", in: "query" }, { name: "waitMs", wireName: "waitMs", in: "query" }],
    validators: { query: parameters.ChangesList_query },
    serializers: { 200: serializeChangePage },
    handle: (operations, input, call) => operations.changes.list(input as handler.ChangesListInput, call),
  },
  {
    operation: "Cluster.status",
    method: "GET",
    path: "/api/v1/cluster/status",
    access: "read",
    forwardable: true,
    parameters: [{ name: "consistency", wireName: "consistency", in: "query" }, { name: "forward", wireName: "forward", in: "query" }],
    validators: { query: parameters.ClusterStatus_query },
    serializers: { 200: serializeClusterStatus },
    handle: (operations, input, call) => operations.cluster.status(input as handler.ClusterStatusInput, call),
  },
  {
    operation: "Cluster.join",
    method: "POST",
    path: "/api/v1/cluster/join",
    access: "write",
    forwardable: true,
    parameters: [{ name: "forward", wireName: "forward", in: "query" }],
    validators: { query: parameters.ClusterJoin_query, body: bodies.ClusterJoin_body },
    serializers: { 200: serializeClusterStatus },
    handle: (operations, input, call) => operations.cluster.join(input as handler.ClusterJoinInput, call),
  },
  {
    operation: "Cluster.remove",
    method: "POST",
    path: "/api/v1/cluster/remove",
    access: "write",
    forwardable: true,
    parameters: [{ name: "forward", wireName: "forward", in: "query" }],
    validators: { query: parameters.ClusterRemove_query, body: bodies.ClusterRemove_body },
    serializers: { 200: serializeClusterStatus },
    handle: (operations, input, call) => operations.cluster.remove(input as handler.ClusterRemoveInput, call),
  },
  {
    operation: "Cluster.transfer",
    method: "POST",
    path: "/api/v1/cluster/transfer",
    access: "write",
    forwardable: true,
    parameters: [{ name: "forward", wireName: "forward", in: "query" }],
    validators: { query: parameters.ClusterTransfer_query, body: bodies.ClusterTransfer_body },
    serializers: { 200: serializeClusterStatus },
    handle: (operations, input, call) => operations.cluster.transfer(input as handler.ClusterTransferInput, call),
  },
  {
    operation: "Snapshot.read",
    method: "GET",
    path: "/api/v1/snapshot",
    access: "write",
    forwardable: false,
    parameters: [],
    validators: {  },
    serializers: { 200: null },
    handle: (operations, input, call) => operations.snapshot.read(input as handler.SnapshotReadInput, call),
  },
  {
    operation: "Operations.health",
    method: "GET",
    path: "/api/v1/health",
    access: "none",
    forwardable: false,
    parameters: [],
    validators: {  },
    serializers: { 200: serializeHealth },
    handle: (operations, input, call) => operations.operations.health(input as handler.OperationsHealthInput, call),
  },
  {
    operation: "Operations.ready",
    method: "GET",
    path: "/api/v1/ready",
    access: "none",
    forwardable: false,
    parameters: [],
    validators: {  },
    serializers: { 200: serializeReadiness, 503: serializeReadiness },
    handle: (operations, input, call) => operations.operations.ready(input as handler.OperationsReadyInput, call),
  },
  {
    operation: "Operations.metrics",
    method: "GET",
    path: "/metrics",
    access: "read",
    forwardable: false,
    parameters: [],
    validators: {  },
    serializers: { 200: null },
    handle: (operations, input, call) => operations.operations.metrics(input as handler.OperationsMetricsInput, call),
  },
  {
    operation: "Operations.openapi",
    method: "GET",
    path: "/api/v1/openapi.json",
    access: "none",
    forwardable: false,
    parameters: [],
    validators: {  },
    serializers: { 200: null },
    handle: (operations, input, call) => operations.operations.openapi(input as handler.OperationsOpenapiInput, call),
  },
  {
    operation: "Operations.openrpc",
    method: "GET",
    path: "/api/v1/openrpc.json",
    access: "none",
    forwardable: false,
    parameters: [],
    validators: {  },
    serializers: { 200: null },
    handle: (operations, input, call) => operations.operations.openrpc(input as handler.OperationsOpenrpcInput, call),
  },
];
