import { on } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "vitest";
import { WebSocket } from "ws";
import { ACCEPTANCE_ROOMS, acceptance } from "../../../packages/rooms/src/testing/acceptance.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { TestIssuer } from "../../test/fixtures/test-issuer.ts";

acceptance("the gateway", async () => {
  const folder = await mkdtemp(join(tmpdir(), "diminuendo-rooms-"));
  const file = join(folder, "rooms.json");
  await writeFile(file, JSON.stringify(Object.fromEntries(ACCEPTANCE_ROOMS.map(({ id, ...room }) => [id, room]))));
  const issuer = await TestIssuer.startWithoutEnd({ path: "" });
  const env = { DEV_MODE: "false", HOST: "127.0.0.1", AUTH_URL: issuer.url, AUTH_AUDIENCE: "*", AUTO_JOIN_ROLE: "none", ROOMS_FILE: file };
  const gateway = await GatewayProcess.startWithoutEnd({ dataDir: join(folder, "data"), env });
  const tokenOf = (name: string) => issuer.token({ sub: name, email: `${name}@example.com` });
  const headers = { authorization: `Bearer ${await tokenOf("owner")}`, "content-type": "application/json" };
  const manage = async (fields: object) => {
    const socket = new WebSocket(`${gateway.url}/ws`, { headers });
    socket.on("open", () => socket.send(JSON.stringify({ type: "manage_members", ref: "change", ...fields })));
    for await (const [frame] of on(socket, "message")) {
      const reply = JSON.parse(String(frame)) as { ref?: string };
      if (reply.ref === undefined) continue;
      socket.close();
      return expect(reply).toMatchObject({ type: "member_list" });
    }
  };
  for (const userId of ["ada", "ben", "cleo", "mallory", "viewer"]) {
    await manage({ action: "add", userId, role: userId === "viewer" ? "viewer" : "member" });
  }
  // Loads Socket.IO and starts the configuration store.
  await fetch(`${gateway.url}/socket.io/`);
  await fetch(`${gateway.url}/api/v1/projects`, { headers });
  return {
    get url() {
      return gateway.url;
    },
    auth: async (name) => ({ token: await tokenOf(name) }),
    async trigger(roomId, event, data) {
      const request = { method: "POST", headers, body: JSON.stringify({ event, data }) };
      const response = await fetch(`${gateway.url}/api/v1/rooms/${roomId}/events`, request);
      expect(response.ok, await response.text()).toBe(true);
    },
    async expel(userId) {
      await manage({ action: "remove", userId });
      return () => manage({ action: "add", userId, role: "member" });
    },
    async restart() {
      await gateway.kill();
      await gateway.restart();
      // The tests have time limits, which do not include the start of the configuration store.
      await fetch(`${gateway.url}/api/v1/rooms`, { headers });
    },
    async stop() {
      await Promise.all([gateway.kill(), issuer.stop()]);
      await rm(folder, { recursive: true, force: true, maxRetries: 10 });
      expect(gateway.output.filter((line) => /"level":"?(error|50)/.test(line))).toEqual([]);
    },
  };
});
