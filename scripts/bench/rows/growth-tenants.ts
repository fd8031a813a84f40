import { setTimeout as sleep } from "node:timers/promises";
import { TestIssuer } from "../../../server/test/fixtures/test-issuer.ts";
import { CHECKOUT } from "../gateway-process.ts";
import { type Figure, report } from "../result.ts";
import { firstTurn } from "../whole/echo-load.ts";
import { type MeasuredGateway, withGateway } from "../whole/gateway.ts";
import { size } from "../whole/settings.ts";
import { costBetween, settle, usageOf } from "../whole/usage.ts";

/*
 * Measures the resources that tenants hold after each has run a turn and disconnected.
 */

const TENANTS = size(200, 2);
const IDLE_MS = size(30_000, 50);
const AUDIENCE = "bench";

const issuer = await TestIssuer.startWithoutEnd({ path: "" });
const figures = await withGateway(CHECKOUT, measure, { DEV_MODE: "false", AUTH_URL: issuer.url, AUTH_AUDIENCE: AUDIENCE });
report({ row: "growth-tenants", figures });
process.exit(0);

async function measure({ pid, port }: MeasuredGateway): Promise<Figure[]> {
  const visit = async (tenant: number) => {
    const { client } = await firstTurn(port, await issuer.token({ tenant_id: `tenant-${tenant}`, aud: AUDIENCE }));
    client.close();
  };
  await visit(0);
  const one = await settle(pid);
  for (let tenant = 1; tenant < TENANTS; tenant++) await visit(tenant);
  const active = await usageOf(pid);
  await sleep(IDLE_MS);
  const idle = await usageOf(pid);
  await sleep(size(5000, 50));
  const { cpuMs, seconds } = costBetween(idle, await usageOf(pid));
  const beside = [{ name: "one active tenant", value: one.openFiles, maxRatio: 1 }];
  return [
    { name: `${TENANTS} tenants after a turn each`, value: active.openFiles, unit: "open files" },
    { name: `idle for ${IDLE_MS / 1000} s`, value: idle.openFiles, unit: "open files", beside },
    { name: "idle: memory", value: idle.residentMiB, unit: "MiB" },
    { name: "idle: CPU time", value: cpuMs / seconds, unit: "ms/s" },
  ];
}
