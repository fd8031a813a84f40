/** A setting of a node. Its flag takes precedence over its environment variable. */
export interface Setting {
  readonly flag: string;
  readonly variable: string;
  /** Placeholder for the value in the help text. A setting without one is a switch. */
  readonly value?: string;
  readonly help: string;
}

export const SETTINGS = {
  nodeId: {
    flag: "--node-id",
    variable: "CONCORDANCE_NODE_ID",
    value: "ID",
    help: "Permanent ID of this node. Default: a random ID, stored in the data folder.",
  },
  listen: {
    flag: "--listen",
    variable: "CONCORDANCE_LISTEN",
    value: "HOST:PORT",
    help: "Address to listen on. Port 0 selects a free port. Default: 127.0.0.1:4100.",
  },
  advertise: {
    flag: "--advertise",
    variable: "CONCORDANCE_ADVERTISE",
    value: "HOST:PORT",
    help: "Address at which other nodes reach this one. Default: the address of --listen.",
  },
  dataDir: { flag: "--data-dir", variable: "CONCORDANCE_DATA_DIR", value: "FOLDER", help: "Data folder. Default: ./data." },
  bootstrap: {
    flag: "--bootstrap",
    variable: "CONCORDANCE_BOOTSTRAP",
    help: "Create a new cluster with this node if the data folder is empty.",
  },
  join: {
    flag: "--join",
    variable: "CONCORDANCE_JOIN",
    value: "HOST:PORT",
    help: "Join the cluster of the node at this address, and wait for it if necessary. A member only needs it to find the others after all nodes have moved.",
  },
  learner: {
    flag: "--learner",
    variable: "CONCORDANCE_LEARNER",
    help: "With --join: replicate all data but never vote.",
  },
  apiKey: {
    flag: "--api-key",
    variable: "CONCORDANCE_API_KEY",
    value: "KEY",
    help: "API key with full access. Default in development: dev.",
  },
  agentKey: {
    flag: "--agent-key",
    variable: "CONCORDANCE_AGENT_API_KEY",
    value: "KEY",
    help: "API key that reads all namespaces; not for the agents of a gateway. Default in development: dev-agent; in production: none.",
  },
  peerKey: {
    flag: "--peer-key",
    variable: "CONCORDANCE_PEER_KEY",
    value: "KEY",
    help: "Key that authenticates nodes to each other. Default: the API key with full access.",
  },
  oldApiKey: {
    flag: "--old-api-key",
    variable: "CONCORDANCE_OLD_API_KEY",
    value: "KEY",
    help: "Previous key with full access, which stays valid during a rotation.",
  },
  oldAgentKey: {
    flag: "--old-agent-key",
    variable: "CONCORDANCE_OLD_AGENT_API_KEY",
    value: "KEY",
    help: "Previous key with read-only access.",
  },
  oldPeerKey: {
    flag: "--old-peer-key",
    variable: "CONCORDANCE_OLD_PEER_KEY",
    value: "KEY",
    help: "Previous peer key. Default without --peer-key: the previous key with full access.",
  },
  tlsCert: {
    flag: "--tls-cert",
    variable: "CONCORDANCE_TLS_CERT",
    value: "FILE",
    help: "Certificate of this node, followed by intermediate ones, as PEM. Turns on TLS for clients and peers.",
  },
  tlsKey: {
    flag: "--tls-key",
    variable: "CONCORDANCE_TLS_KEY",
    value: "FILE",
    help: "Private key of the certificate, as PEM without a passphrase.",
  },
  tlsCa: {
    flag: "--tls-ca",
    variable: "CONCORDANCE_TLS_CA",
    value: "FILE",
    help: "Authorities that sign the certificates of the nodes, as PEM. Default: those of Node.js.",
  },
  tlsMode: {
    flag: "--tls-mode",
    variable: "CONCORDANCE_TLS_MODE",
    value: "MODE",
    help: "For moving a cluster to TLS: accept (serve it beside plain text), connect (also use it to reach peers) or require. Default: require.",
  },
  electionMs: {
    flag: "--election-ms",
    variable: "CONCORDANCE_ELECTION_MS",
    value: "MS",
    help: "Minimum election timeout; the maximum is twice as long. Default: 150. Increase it on slow networks.",
  },
  heartbeatMs: {
    flag: "--heartbeat-ms",
    variable: "CONCORDANCE_HEARTBEAT_MS",
    value: "MS",
    help: "Interval between leader heartbeats. Default: 50.",
  },
  untilStdinEnds: {
    flag: "--until-stdin-ends",
    variable: "CONCORDANCE_UNTIL_STDIN_ENDS",
    help: "Shut down when standard input ends, so that the node does not outlive its parent process.",
  },
  logLevel: {
    flag: "--log-level",
    variable: "LOG_LEVEL",
    value: "LEVEL",
    help: "Log level: trace, debug, info, warn, error or silent. Default: info.",
  },
} as const satisfies Record<string, Setting>;

export type SettingName = keyof typeof SETTINGS;
