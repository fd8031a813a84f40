/** Things that a running gateway can lack, with their remedies. The report groups checks by these texts. */
export const LACKS = {
  ownTenant: "An empty tenant for each check, because it lists or changes more than its own sessions: use --start.",
  ownServer: "A server to restart, or to start with other variables: use --start.",
  authentication: "Authentication, which the gateway has turned off: start it with NODE_ENV=production and give --token, or use --start.",
  failedAttempts: "Failed attempts to authenticate, which would lock out other clients at this address: use --start.",
  testAgents: "The test agents: run `diminuendo-conformance agents > agents.json`, and start the gateway with AGENTS_FILE=agents.json.",
  noRateLimit: "More requests than the gateway permits: raise its RATE_LIMIT_ variables, and the settings rateLimits of the tenant.",
  fullOwner: "An owner with every permission: give such a token with --token.",
  permission: (name: string, permission: string) => `The permission ${permission}: give a token that has it with --token ${name}=TOKEN.`,
  identity: (name: string) =>
    name === "stranger"
      ? "A second tenant: give the token of its owner with --token stranger=TOKEN."
      : `A token for "${name}": give it with --token ${name}=TOKEN.`,
  rest: "The REST API, which the server does not offer. To check a server that has only /ws, use --profile core.",
  signedToken: "Tokens with special claims, which the suite has to sign: use --start.",
  modelAgent: "An agent whose model the suite plays: use --start.",
} as const;

/** The user of a token, as the gateway reports it. */
export interface User {
  readonly userId: string;
  readonly tenantId: string;
  readonly email: string;
  readonly role: string;
  readonly permissions: readonly string[];
}

/** An identity of the checks on a running gateway. */
export interface Identity extends User {
  readonly name: string;
  readonly token: string;
  /** Permissions of the role that checks expect of it, which its token does not have. */
  readonly withheld: readonly string[];
}

export interface OfferedAgent {
  readonly agentType: string;
  readonly runtime: string;
  readonly isDefault: boolean;
}

/** Identities, agents and settings of a running gateway. */
export interface Offer {
  /** False if the gateway reports that it accepts everybody. */
  readonly requiresAuth: boolean;
  /** The identities with valid tokens. The first is `owner`. */
  readonly identities: readonly [Identity, ...Identity[]];
  /** False if the server has no REST API, or was not asked for it. Its agents and rate limit are then unknown. */
  readonly hasRest: boolean;
  readonly agents: readonly OfferedAgent[];
  /** The header `RateLimit-Policy` of a request that reads; null if there is none. */
  readonly ratePolicy: string | null;
  /** Time of the gateway before the first check, in Unix ms. */
  readonly time: number;
}

/** Describes an offer for the start of a report. */
export function describeOffer({ requiresAuth, identities, hasRest, agents, ratePolicy }: Offer): string {
  const rows = [
    ["authentication", requiresAuth ? "required" : "off"],
    ...identities.map(({ name, userId, role, tenantId, permissions, withheld }) => [
      name,
      `user ${userId}, ${role} of tenant ${tenantId}${withheld.length === 0 ? "" : `, with only ${permissions.join(" ")}`}`,
    ]),
    ...(hasRest
      ? [
          ["agents", agents.map(({ agentType }) => agentType).join(", ") || "none"],
          ["rate limit", ratePolicy ?? "none for reading"],
        ]
      : []),
  ];
  return ["The gateway offers:", ...rows.map(([name = "", text]) => `    ${name.padEnd(16)}${text}`), ""].join("\n");
}
