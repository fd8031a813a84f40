import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { TestIssuer } from "../../../server/test/fixtures/test-issuer.ts";
import { GatewayClient } from "../gateway-client.ts";
import { type GatewayProcess, startGateway } from "../gateway-process.ts";
import { withPostgres } from "./with-cluster.ts";

/** A cluster whose clients belong to many tenants. */
export interface TenantStage {
  /** Starts a gateway with an empty data folder. */
  start(): Promise<GatewayProcess>;
  /** Runs echo turns in a new session of the tenant with a number. */
  runTurns(gateway: GatewayProcess, tenant: number, count: number): Promise<void>;
}

const AUDIENCE = "bench";

/** Runs a measurement with a new PostgreSQL and an issuer of tokens. */
export function withTenants<T>(measure: (stage: TenantStage) => Promise<T>): Promise<T> {
  return withPostgres(async ({ folder, env }) => {
    const issuer = await TestIssuer.startWithoutEnd({ path: "" });
    const access = { DEV_MODE: "false", HOST: "127.0.0.1", AUTH_URL: issuer.url, AUTH_AUDIENCE: AUDIENCE, PEER_KEY: randomUUID() };
    return measure({
      start: () => startGateway(join(folder, randomUUID()), 0, { ...env, ...access }),
      async runTurns({ port }, tenant, count) {
        const client = await GatewayClient.connect(port, await issuer.token({ tenant_id: `tenant-${tenant}`, aud: AUDIENCE }));
        const sessionId = await client.createSession("echo");
        await client.request({ type: "join_session", sessionId });
        for (let turn = 0; turn < count; turn++) await client.runTurn(sessionId, `Note ${turn} about the harbour.`);
        client.close();
      },
    }).finally(() => issuer.stop());
  });
}
