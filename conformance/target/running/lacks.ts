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
  signedToken: "Tokens with special claims, which the suite has to sign: use --start.",
  modelAgent: "An agent whose model the suite plays: use --start.",
} as const;
