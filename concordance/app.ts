import { once } from "node:events";
import type { RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";
import { LIMITS } from "../generated/concordance/limits.ts";
import { ConditionalEntries } from "./api/conditional-entries.ts";
import { guardDefaultKeys } from "./api/default-keys.ts";
import { Entries } from "./api/entries.ts";
import { endWithError, rejectInvalidHttp } from "./api/http-errors.ts";
import { answerBeforeJoining, createRequestListener, type HttpServerOptions } from "./api/http-server.ts";
import { hostNameOf, Keys } from "./api/keys.ts";
import { LeaderForwarder } from "./api/leader-forwarder.ts";
import { LeaderLink } from "./api/leader-link.ts";
import { Membership } from "./api/membership.ts";
import { restOperations } from "./api/rest-operations.ts";
import { SERVER_OPTIONS } from "./api/server-options.ts";
import { StreamCalls } from "./api/stream-calls.ts";
import { StreamServer } from "./api/stream-server.ts";
import { acceptTls } from "./api/tls-listener.ts";
import { UpgradeHandler } from "./api/upgrade-handler.ts";
import { Watches } from "./api/watches.ts";
import { advertisedAddress, hostPort, isLocalDevNode, type NodeOptions } from "./config/options.ts";
import { dataLost, notJoined } from "./errors.ts";
import { ConcordanceNode } from "./node/node.ts";
import type { Logger } from "./observability/logger.ts";
import { NodeMetrics } from "./observability/metrics.ts";
import { RepeatFilter } from "./observability/repeat-filter.ts";
import { Usage } from "./observability/usage.ts";
import { PeerNetwork } from "./peers/peer-network.ts";
import { PeerServer } from "./peers/peer-server.ts";
import { announce } from "./startup/announce.ts";
import { hasLostFolder } from "./startup/lost-folder.ts";
import { MembersKeeper } from "./startup/members-file.ts";
import { openNode, StartupError } from "./startup/open-node.ts";
import { TlsFiles } from "./tls/tls-files.ts";
import { WatchHub } from "./watch/watch-hub.ts";

/** An `import` would also load the HTTP client of `fetch`, which takes 13 MiB and a fifth of the startup time. */
const { createServer } = process.getBuiltinModule("node:http");

/** A running node. */
export interface App {
  readonly nodeId: string;
  readonly cluster: string;
  /** `host:port` of the listening socket. */
  readonly address: string;
  /** Resolves with the error when the node could not write to its disk and has stopped serving. */
  readonly writeFailure: Promise<Error>;
  /** Shuts down gracefully: transfers leadership, closes client connections, and completes pending writes. */
  close(): Promise<void>;
}

/**
 * Creates all parts of a node and starts it.
 *
 * @param cancelled ends the wait for the node of `--join`
 * @throws StartupError; system errors if the address cannot be used; LogError or StateError if the files cannot be used
 */
export async function startApp(options: NodeOptions, logger: Logger, cancelled: AbortSignal): Promise<App> {
  const tls = await openTls(options, logger);
  const plain = new Usage();
  const stopped = new AbortController();
  let isWaitingToJoin = false;
  const requests = Promise.withResolvers<RequestListener>();
  const upgrades = Promise.withResolvers<UpgradeHandler>();
  const server = createServer(SERVER_OPTIONS);
  // Requests that arrive while the files are opened wait. They do not wait for another node, which may take any time.
  const wait: RequestListener = (request, response) => {
    if (isWaitingToJoin) answerBeforeJoining(request, response);
    else void requests.promise.then((listener) => listener(request, response));
  };
  server.on("request", wait);
  server.on("clientError", rejectInvalidHttp);
  if (tls !== null) acceptTls(server, { identity: () => tls.current.identity, plain: options.tls?.mode === "require" ? null : plain });
  const upgrade = guardDefaultKeys(options.defaultKeys, (request, socket: Duplex, head: Buffer) => {
    void upgrades.promise.then((ready) => ready.handle(request, socket, head));
  });
  server.on("upgrade", (request, socket, head) => {
    // The client may disconnect while it waits.
    socket.on("error", () => socket.destroy());
    if (isWaitingToJoin) endWithError(notJoined(), socket);
    else upgrade(request, socket, head);
  });
  server.listen({ host: options.host, port: options.port });
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  void tls?.follow(logger, stopped.signal);
  const trust = tls === null || options.tls?.mode === "accept" ? null : () => tls.current.trust;
  const link = new LeaderLink({ nodeId: options.nodeId, key: options.apiKey, oldKey: options.oldApiKey, trust });
  const address = advertisedAddress(options, port);
  let node: ConcordanceNode | undefined;
  const opened = await openNode({
    options,
    address,
    link,
    logger,
    stopped: cancelled,
    onWaiting: () => {
      isWaitingToJoin = true;
    },
    onPersisted: (id) => node?.persisted(id),
    onFailure: (error) => node?.fail(error),
  }).catch((error: unknown) => {
    stopped.abort();
    server.close();
    link.close();
    throw error;
  });
  isWaitingToJoin = false;
  const { id, cluster } = opened.raft;
  const createdAt = opened.isNewCluster ? performance.now() : null;
  const repeats = new RepeatFilter();
  const members = new MembersKeeper(options.dataDir, opened.raft, logger);
  const peers = new PeerNetwork({
    nodeId: id,
    cluster,
    address,
    caller: { nodeId: id, key: options.peerKey, oldKey: options.oldPeerKey, trust },
    onMessage: (message) => node?.receive(message),
    onUnreachable: (peer) => node?.unreachable(peer),
    onProblem: (peer, problem) => {
      if (repeats.isDue(`${peer} ${problem}`)) logger.warn({ peer, problem }, "peer connection failed");
    },
    onClaimed: (message) => {
      if (node !== undefined && hasLostFolder(node, message, createdAt)) node.memberElsewhere(message.term);
    },
  });
  const started = new ConcordanceNode({
    ...opened,
    peers,
    logger,
    onChanges: (changes) => hub.publish(changes),
    onRestored: () => hub.onStateReplaced(),
    onDataLost: () => members.store(),
  });
  node = started;
  const hub = new WatchHub(() => started.machine, cluster);
  const keys = new Keys(options);
  const forwarder = new LeaderForwarder(started, link);
  const entries = new Entries(started, forwarder);
  const membership = new Membership(started, forwarder, link, tls);
  const watches = new Watches(started, hub);
  const unavailableError = (call: string) => {
    // The status shows why a node does not serve. Clients on `/stream` also use it to find the other nodes.
    if (call === "Cluster.status") return null;
    return call === "cluster/status" ? started.failure : started.problem;
  };
  const metrics = new NodeMetrics(() => ({
    ...started.status,
    members: started.status.members.length,
    revision: started.machine.revision,
    waitingWrites: started.waitingWrites,
    clockDifference: started.clockDifference,
    connections: streams.connections,
    subscriptions: hub.subscriptions,
    openPeers: peers.openLinks,
    isReady: started.isReady,
  }));
  metrics.observeOldKeys(keys.oldUsage);
  if (tls !== null) metrics.observeTls(tls, plain);
  const calls = new StreamCalls({
    methods: { kv: entries, cluster: membership, watch: watches },
    unavailableError,
    logger,
    onAnswered: (method, code, ms) => metrics.answered("stream", method, code === "OK" ? null : code, ms),
  });
  const streams = new StreamServer(calls, hub);
  const raftServer = new PeerServer(peers, logger);
  const rest: HttpServerOptions = {
    keys,
    ...(isLocalDevNode(options) && { devKeyHosts: ["localhost", hostNameOf(address)] }),
    operations: restOperations({ node: started, entries: new ConditionalEntries(started, entries), membership, watches, metrics }),
    unavailableError,
    logger,
    onAnswered: (operation, status, ms) => metrics.answered("rest", operation, status < 400 ? null : String(status), ms),
  };
  started.start();
  // Accept peers at once: an election needs them.
  upgrades.resolve(new UpgradeHandler({ keys, streams, peers: raftServer, unavailableError: () => started.failure }));
  const { join, learner } = options;
  void announce({ node: started, peers, address, join, learner, link, logger, stopped: stopped.signal });
  // A single node becomes leader at once. Others may have to wait for each other.
  await started.waitForLeader(options.electionMs * 4);
  // A new leader has not applied its log yet, and would report the revision of its last checkpoint in its status.
  if (started.isLeader) await started.confirmRead().catch(() => undefined);
  const close = async () => {
    stopped.abort();
    server.close();
    await started.stop();
    const stored = members.close();
    // Pending calls have been rejected. Send these responses before closing the connections.
    await nextTurn();
    hub.close();
    await streams.close();
    raftServer.close();
    link.close();
    server.closeIdleConnections();
    setTimeout(() => server.closeAllConnections(), LIMITS.shutdown / 10).unref();
    // Before the folder is unlocked.
    await stored;
    await started.close();
  };
  if (opened.raft.dataLoss !== null) {
    await close();
    throw new StartupError(dataLost(id).message);
  }
  const listener = guardDefaultKeys(options.defaultKeys, createRequestListener(rest));
  requests.resolve(listener);
  server.off("request", wait).on("request", listener);
  return {
    nodeId: id,
    cluster,
    address: hostPort(options.host, port),
    close,
    writeFailure: started.writeFailure,
  };
}

/** Returns null for a node without TLS. @throws StartupError */
async function openTls(options: NodeOptions, logger: Logger): Promise<TlsFiles | null> {
  const { tls, port } = options;
  if (tls === null) return null;
  if (tls.mode !== "require") logger.warn({ mode: tls.mode }, "plain text is still accepted, see --tls-mode");
  return TlsFiles.open(tls, hostNameOf(advertisedAddress(options, port))).catch(({ message }: Error) => {
    throw new StartupError(message);
  });
}
