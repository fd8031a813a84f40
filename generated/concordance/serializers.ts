// Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.

import { jsonNumber, notInSpec } from "../runtime/json.ts";
import type {
  StoredChange,
  StoredChangePage,
  StoredEntry,
  StoredEntryList,
  StoredEntryPage,
  StoredWatchChange,
} from "./stored-types.ts";
import type {
  BatchResult,
  ClusterMember,
  ClusterStatus,
  DeleteResult,
  ErrorBody,
  ErrorData,
  ErrorDetail,
  Health,
  NamespacePage,
  OperationResult,
  PeerAcknowledgement,
  PeerAddress,
  PeerAppendRequest,
  PeerAppendResponse,
  PeerCommand,
  PeerEntry,
  PeerHeartbeat,
  PeerHeartbeatResponse,
  PeerMember,
  PeerMembership,
  PeerMessage,
  PeerNoop,
  PeerReadRequest,
  PeerReadResponse,
  PeerSnapshot,
  PeerSnapshotChunk,
  PeerSnapshotResponse,
  PeerTimeoutNow,
  PeerVoteRequest,
  PeerVoteResponse,
  Readiness,
  RestError,
  StreamError,
  Subscribed,
  Unsubscribed,
  WatchProgress,
} from "./types.ts";

export function serializeErrorBody(value: ErrorBody): string {
  return "{\"error\":" + serializeRestError(value.error) + "}";
}

export function serializeEntryPage(value: StoredEntryPage): string {
  return "{\"items\":" + `[${value.items.map(serializeEntry).join(",")}]` + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + ",\"revision\":" + jsonNumber(value.revision) + "}";
}

export function serializeEntry(value: StoredEntry): string {
  return "{\"namespace\":" + JSON.stringify(value.namespace) + ",\"key\":" + JSON.stringify(value.key) + ",\"value\":" + (value.value ?? "null") + ",\"version\":" + jsonNumber(value.version) + ",\"revision\":" + jsonNumber(value.revision) + ",\"updatedBy\":" + JSON.stringify(value.updatedBy) + ",\"updatedAt\":" + jsonNumber(value.updatedAt) + ",\"expiresAt\":" + (value.expiresAt === null ? "null" : jsonNumber(value.expiresAt)) + "}";
}

export function serializeDeleteResult(value: DeleteResult): string {
  return "{\"deleted\":" + value.deleted + ",\"version\":" + jsonNumber(value.version) + ",\"revision\":" + jsonNumber(value.revision) + "}";
}

export function serializeBatchResult(value: BatchResult): string {
  return "{\"revision\":" + jsonNumber(value.revision) + ",\"results\":" + `[${value.results.map(serializeOperationResult).join(",")}]` + "}";
}

export function serializeNamespacePage(value: NamespacePage): string {
  return "{\"items\":" + (JSON.stringify(value.items) ?? "null") + ",\"nextCursor\":" + (value.nextCursor === null ? "null" : JSON.stringify(value.nextCursor)) + ",\"revision\":" + jsonNumber(value.revision) + "}";
}

export function serializeChangePage(value: StoredChangePage): string {
  return "{\"changes\":" + `[${value.changes.map(serializeChange).join(",")}]` + ",\"revision\":" + jsonNumber(value.revision) + ",\"clusterId\":" + JSON.stringify(value.clusterId) + "}";
}

export function serializeClusterStatus(value: ClusterStatus): string {
  let json = "{\"clusterId\":" + JSON.stringify(value.clusterId) + ",\"nodeId\":" + JSON.stringify(value.nodeId) + ",\"role\":\"" + value.role + "\",\"term\":" + jsonNumber(value.term) + ",\"leader\":" + (value.leader === null ? "null" : JSON.stringify(value.leader)) + ",\"commitIndex\":" + jsonNumber(value.commitIndex) + ",\"appliedIndex\":" + jsonNumber(value.appliedIndex) + ",\"revision\":" + jsonNumber(value.revision) + ",\"members\":" + `[${value.members.map(serializeClusterMember).join(",")}]` + ",\"clockDifferenceMs\":" + jsonNumber(value.clockDifferenceMs);
  if (value.problem !== undefined) json += ",\"problem\":" + JSON.stringify(value.problem);
  if (value.tlsProblem !== undefined) json += ",\"tlsProblem\":" + JSON.stringify(value.tlsProblem);
  return json + "}";
}

export function serializeHealth(_value: Health): string {
  return "{\"ok\":true}";
}

export function serializeReadiness(value: Readiness): string {
  return "{\"ok\":" + value.ok + "}";
}

export function serializeEntryList(value: StoredEntryList): string {
  return "{\"items\":" + `[${value.items.map((item) => (item === null ? "null" : serializeEntry(item))).join(",")}]` + ",\"revision\":" + jsonNumber(value.revision) + "}";
}

export function serializeSubscribed(value: Subscribed): string {
  return "{\"revision\":" + jsonNumber(value.revision) + ",\"clusterId\":" + JSON.stringify(value.clusterId) + "}";
}

export function serializeUnsubscribed(value: Unsubscribed): string {
  return "{\"unsubscribed\":" + value.unsubscribed + "}";
}

export function serializeWatchChange(value: StoredWatchChange): string {
  return "{\"subscription\":" + JSON.stringify(value.subscription) + ",\"namespace\":" + JSON.stringify(value.namespace) + ",\"key\":" + JSON.stringify(value.key) + ",\"op\":\"" + value.op + "\",\"value\":" + (value.value ?? "null") + ",\"version\":" + jsonNumber(value.version) + ",\"revision\":" + jsonNumber(value.revision) + ",\"updatedBy\":" + JSON.stringify(value.updatedBy) + ",\"updatedAt\":" + jsonNumber(value.updatedAt) + "}";
}

export function serializeWatchProgress(value: WatchProgress): string {
  return "{\"namespace\":" + JSON.stringify(value.namespace) + ",\"revision\":" + jsonNumber(value.revision) + "}";
}

export function serializeStreamError(value: StreamError): string {
  return "{\"code\":" + jsonNumber(value.code) + ",\"message\":" + JSON.stringify(value.message) + ",\"data\":" + serializeErrorData(value.data) + "}";
}

export function serializePeerMessage(value: PeerMessage): string {
  switch (value.kind) {
    case "vote_request":
      return serializePeerVoteRequest(value);
    case "vote_response":
      return serializePeerVoteResponse(value);
    case "append_request":
      return serializePeerAppendRequest(value);
    case "append_response":
      return serializePeerAppendResponse(value);
    case "heartbeat":
      return serializePeerHeartbeat(value);
    case "heartbeat_response":
      return serializePeerHeartbeatResponse(value);
    case "snapshot_chunk":
      return serializePeerSnapshotChunk(value);
    case "snapshot_response":
      return serializePeerSnapshotResponse(value);
    case "timeout_now":
      return serializePeerTimeoutNow(value);
    case "read_request":
      return serializePeerReadRequest(value);
    case "read_response":
      return serializePeerReadResponse(value);
    default:
      throw notInSpec(value);
  }
}

export function serializeRestError(value: RestError): string {
  let json = "{\"code\":\"" + value.code + "\",\"message\":" + JSON.stringify(value.message);
  if (value.currentVersion !== undefined) json += ",\"currentVersion\":" + jsonNumber(value.currentVersion);
  if (value.operation !== undefined) json += ",\"operation\":" + jsonNumber(value.operation);
  if (value.compactedTo !== undefined) json += ",\"compactedTo\":" + jsonNumber(value.compactedTo);
  if (value.clusterId !== undefined) json += ",\"clusterId\":" + JSON.stringify(value.clusterId);
  if (value.leader !== undefined) json += ",\"leader\":" + (value.leader === null ? "null" : JSON.stringify(value.leader));
  if (value.details !== undefined) json += ",\"details\":" + `[${value.details.map(serializeErrorDetail).join(",")}]`;
  return json + "}";
}

export function serializeOperationResult(value: OperationResult): string {
  let json = "{\"op\":\"" + value.op + "\",\"version\":" + jsonNumber(value.version);
  if (value.deleted !== undefined) json += ",\"deleted\":" + value.deleted;
  return json + "}";
}

export function serializeChange(value: StoredChange): string {
  return "{\"namespace\":" + JSON.stringify(value.namespace) + ",\"key\":" + JSON.stringify(value.key) + ",\"op\":\"" + value.op + "\",\"value\":" + (value.value ?? "null") + ",\"version\":" + jsonNumber(value.version) + ",\"revision\":" + jsonNumber(value.revision) + ",\"updatedBy\":" + JSON.stringify(value.updatedBy) + ",\"updatedAt\":" + jsonNumber(value.updatedAt) + "}";
}

export function serializeClusterMember(value: ClusterMember): string {
  return "{\"nodeId\":" + JSON.stringify(value.nodeId) + ",\"address\":" + JSON.stringify(value.address) + ",\"voter\":" + value.voter + ",\"role\":\"" + value.role + "\",\"matchIndex\":" + (value.matchIndex === null ? "null" : jsonNumber(value.matchIndex)) + ",\"lastContactMs\":" + (value.lastContactMs === null ? "null" : jsonNumber(value.lastContactMs)) + "}";
}

export function serializeErrorData(value: ErrorData): string {
  let json = "{\"code\":\"" + value.code + "\"";
  if (value.currentVersion !== undefined) json += ",\"currentVersion\":" + jsonNumber(value.currentVersion);
  if (value.operation !== undefined) json += ",\"operation\":" + jsonNumber(value.operation);
  if (value.compactedTo !== undefined) json += ",\"compactedTo\":" + jsonNumber(value.compactedTo);
  if (value.clusterId !== undefined) json += ",\"clusterId\":" + JSON.stringify(value.clusterId);
  if (value.leader !== undefined) json += ",\"leader\":" + (value.leader === null ? "null" : JSON.stringify(value.leader));
  if (value.details !== undefined) json += ",\"details\":" + `[${value.details.map(serializeErrorDetail).join(",")}]`;
  return json + "}";
}

export function serializePeerVoteRequest(value: PeerVoteRequest): string {
  let json = "{\"kind\":\"vote_request\",\"cluster\":" + JSON.stringify(value.cluster) + ",\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + ",\"term\":" + jsonNumber(value.term) + ",\"pre\":" + value.pre + ",\"lastIndex\":" + jsonNumber(value.lastIndex) + ",\"lastTerm\":" + jsonNumber(value.lastTerm) + ",\"transfer\":" + value.transfer;
  if (value.acknowledged !== undefined) json += ",\"acknowledged\":" + `[${value.acknowledged.map(serializePeerAcknowledgement).join(",")}]`;
  if (value.addresses !== undefined) json += ",\"addresses\":" + `[${value.addresses.map(serializePeerAddress).join(",")}]`;
  return json + "}";
}

export function serializePeerVoteResponse(value: PeerVoteResponse): string {
  let json = "{\"kind\":\"vote_response\",\"cluster\":" + JSON.stringify(value.cluster) + ",\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + ",\"term\":" + jsonNumber(value.term) + ",\"pre\":" + value.pre + ",\"granted\":" + value.granted + ",\"time\":" + jsonNumber(value.time) + ",\"isTimeGuessed\":" + value.isTimeGuessed;
  if (value.acknowledged !== undefined) json += ",\"acknowledged\":" + `[${value.acknowledged.map(serializePeerAcknowledgement).join(",")}]`;
  if (value.addresses !== undefined) json += ",\"addresses\":" + `[${value.addresses.map(serializePeerAddress).join(",")}]`;
  if (value.clock !== undefined) json += ",\"clock\":" + jsonNumber(value.clock);
  return json + "}";
}

export function serializePeerAppendRequest(value: PeerAppendRequest): string {
  let json = "{\"kind\":\"append_request\",\"cluster\":" + JSON.stringify(value.cluster) + ",\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + ",\"term\":" + jsonNumber(value.term) + ",\"prevIndex\":" + jsonNumber(value.prevIndex) + ",\"prevTerm\":" + jsonNumber(value.prevTerm) + ",\"entries\":" + `[${value.entries.map(serializePeerEntry).join(",")}]` + ",\"commit\":" + jsonNumber(value.commit);
  if (value.acknowledged !== undefined) json += ",\"acknowledged\":" + `[${value.acknowledged.map(serializePeerAcknowledgement).join(",")}]`;
  return json + "}";
}

export function serializePeerAppendResponse(value: PeerAppendResponse): string {
  let json = "{\"kind\":\"append_response\",\"cluster\":" + JSON.stringify(value.cluster) + ",\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + ",\"term\":" + jsonNumber(value.term) + ",\"match\":" + (value.match === null ? "null" : jsonNumber(value.match)) + ",\"rejected\":" + jsonNumber(value.rejected) + ",\"hintIndex\":" + jsonNumber(value.hintIndex) + ",\"hintTerm\":" + jsonNumber(value.hintTerm);
  if (value.acknowledged !== undefined) json += ",\"acknowledged\":" + `[${value.acknowledged.map(serializePeerAcknowledgement).join(",")}]`;
  return json + "}";
}

export function serializePeerHeartbeat(value: PeerHeartbeat): string {
  let json = "{\"kind\":\"heartbeat\",\"cluster\":" + JSON.stringify(value.cluster) + ",\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + ",\"term\":" + jsonNumber(value.term) + ",\"commit\":" + jsonNumber(value.commit) + ",\"round\":" + jsonNumber(value.round) + ",\"time\":" + jsonNumber(value.time);
  if (value.acknowledged !== undefined) json += ",\"acknowledged\":" + `[${value.acknowledged.map(serializePeerAcknowledgement).join(",")}]`;
  return json + "}";
}

export function serializePeerHeartbeatResponse(value: PeerHeartbeatResponse): string {
  let json = "{\"kind\":\"heartbeat_response\",\"cluster\":" + JSON.stringify(value.cluster) + ",\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + ",\"term\":" + jsonNumber(value.term) + ",\"round\":" + jsonNumber(value.round);
  if (value.acknowledged !== undefined) json += ",\"acknowledged\":" + `[${value.acknowledged.map(serializePeerAcknowledgement).join(",")}]`;
  if (value.clock !== undefined) json += ",\"clock\":" + jsonNumber(value.clock);
  return json + "}";
}

export function serializePeerSnapshotChunk(value: PeerSnapshotChunk): string {
  let json = "{\"kind\":\"snapshot_chunk\",\"cluster\":" + JSON.stringify(value.cluster) + ",\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + ",\"term\":" + jsonNumber(value.term) + ",\"snapshot\":" + serializePeerSnapshot(value.snapshot) + ",\"offset\":" + jsonNumber(value.offset) + ",\"data\":" + JSON.stringify(value.data) + ",\"done\":" + value.done;
  if (value.acknowledged !== undefined) json += ",\"acknowledged\":" + `[${value.acknowledged.map(serializePeerAcknowledgement).join(",")}]`;
  return json + "}";
}

export function serializePeerSnapshotResponse(value: PeerSnapshotResponse): string {
  let json = "{\"kind\":\"snapshot_response\",\"cluster\":" + JSON.stringify(value.cluster) + ",\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + ",\"term\":" + jsonNumber(value.term) + ",\"index\":" + jsonNumber(value.index) + ",\"offset\":" + jsonNumber(value.offset);
  if (value.acknowledged !== undefined) json += ",\"acknowledged\":" + `[${value.acknowledged.map(serializePeerAcknowledgement).join(",")}]`;
  return json + "}";
}

export function serializePeerTimeoutNow(value: PeerTimeoutNow): string {
  let json = "{\"kind\":\"timeout_now\",\"cluster\":" + JSON.stringify(value.cluster) + ",\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + ",\"term\":" + jsonNumber(value.term);
  if (value.acknowledged !== undefined) json += ",\"acknowledged\":" + `[${value.acknowledged.map(serializePeerAcknowledgement).join(",")}]`;
  return json + "}";
}

export function serializePeerReadRequest(value: PeerReadRequest): string {
  let json = "{\"kind\":\"read_request\",\"cluster\":" + JSON.stringify(value.cluster) + ",\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + ",\"term\":" + jsonNumber(value.term) + ",\"context\":" + JSON.stringify(value.context);
  if (value.acknowledged !== undefined) json += ",\"acknowledged\":" + `[${value.acknowledged.map(serializePeerAcknowledgement).join(",")}]`;
  return json + "}";
}

export function serializePeerReadResponse(value: PeerReadResponse): string {
  let json = "{\"kind\":\"read_response\",\"cluster\":" + JSON.stringify(value.cluster) + ",\"from\":" + JSON.stringify(value.from) + ",\"to\":" + JSON.stringify(value.to) + ",\"term\":" + jsonNumber(value.term) + ",\"context\":" + JSON.stringify(value.context) + ",\"index\":" + (value.index === null ? "null" : jsonNumber(value.index)) + ",\"time\":" + jsonNumber(value.time);
  if (value.acknowledged !== undefined) json += ",\"acknowledged\":" + `[${value.acknowledged.map(serializePeerAcknowledgement).join(",")}]`;
  return json + "}";
}

export function serializeErrorDetail(value: ErrorDetail): string {
  return "{\"path\":" + JSON.stringify(value.path) + ",\"message\":" + JSON.stringify(value.message) + "}";
}

export function serializePeerAcknowledgement(value: PeerAcknowledgement): string {
  return "{\"id\":" + JSON.stringify(value.id) + ",\"term\":" + jsonNumber(value.term) + ",\"index\":" + jsonNumber(value.index) + "}";
}

export function serializePeerAddress(value: PeerAddress): string {
  return "{\"id\":" + JSON.stringify(value.id) + ",\"address\":" + JSON.stringify(value.address) + "}";
}

export function serializePeerEntry(value: PeerEntry): string {
  switch (value.kind) {
    case "command":
      return serializePeerCommand(value);
    case "noop":
      return serializePeerNoop(value);
    case "membership":
      return serializePeerMembership(value);
    default:
      throw notInSpec(value);
  }
}

export function serializePeerSnapshot(value: PeerSnapshot): string {
  return "{\"index\":" + jsonNumber(value.index) + ",\"term\":" + jsonNumber(value.term) + ",\"membership\":" + `[${value.membership.map(serializePeerMember).join(",")}]` + "}";
}

export function serializePeerCommand(value: PeerCommand): string {
  return "{\"index\":" + jsonNumber(value.index) + ",\"term\":" + jsonNumber(value.term) + ",\"kind\":\"command\",\"payload\":" + JSON.stringify(value.payload) + "}";
}

export function serializePeerNoop(value: PeerNoop): string {
  return "{\"index\":" + jsonNumber(value.index) + ",\"term\":" + jsonNumber(value.term) + ",\"kind\":\"noop\",\"payload\":" + (JSON.stringify(value.payload) ?? "null") + "}";
}

export function serializePeerMembership(value: PeerMembership): string {
  return "{\"index\":" + jsonNumber(value.index) + ",\"term\":" + jsonNumber(value.term) + ",\"kind\":\"membership\",\"payload\":" + `[${value.payload.map(serializePeerMember).join(",")}]` + "}";
}

export function serializePeerMember(value: PeerMember): string {
  return "{\"id\":" + JSON.stringify(value.id) + ",\"address\":" + JSON.stringify(value.address) + ",\"role\":\"" + value.role + "\"}";
}
