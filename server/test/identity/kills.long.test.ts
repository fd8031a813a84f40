import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import { useSample } from "../../../scripts/test/sample.ts";
import { IdentityGateway, PASSWORD, Person } from "../fixtures/identity-gateway.ts";

/** Times after which the gateway is killed while it handles a request, in ms. */
const KILLED_AFTER = useSample().oneIn(3, [0, 10, 20]);

test("whenever the gateway is killed while people join, each becomes a member, and the audit has it once", async () => {
  const gateway = await IdentityGateway.start();
  const owner = await gateway.owner();
  const headers = { authorization: `Bearer ${await owner.token()}` };
  for (const ms of KILLED_AFTER) {
    const email = `person${ms}@example.com`;
    const person = new Person(gateway.url);
    expect((await person.auth("invitation", { token: await owner.invite(email) })).status).toBe(200);
    expect((await person.auth("sign-up/email", { name: "Somebody", email, password: PASSWORD })).status).toBe(200);
    const accepted = person.auth("accept", {}).catch(() => null);
    await delay(ms);
    await gateway.process.kill();
    await accepted;
    await gateway.process.restart();
    await gateway.ready();
    // Whoever has joined already cannot use the invitation again.
    await person.auth("accept", {});
    expect((await person.auth("tenants", {})).body).toEqual({ tenants: [{ tenantId: "main", role: "member" }] });
  }
  const audit = await fetch(`${gateway.url}/api/v1/audit?type=invitation.accepted`, { headers });
  expect(((await audit.json()) as { items: unknown[] }).items).toHaveLength(KILLED_AFTER.length);
});
