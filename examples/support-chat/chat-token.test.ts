import { expect, test, vi } from "vitest";
import { RestClient } from "../../clients/typescript/src/index.ts";
import { AgentCatalogue } from "../../server/agents/catalogue.ts";
import { stub } from "../../server/core/request/testing/access-checks.ts";
import { BOB, OWNER, startRoomsGateway } from "../../server/features/rooms/testing/rooms-gateway.ts";
import { Page } from "../../server/test/docs/page.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { serveChatToken } from "./chat-token.ts";

/** Gets a token for the same customer each time, and returns the ID of its room. Rejects if there is no token. */
type Backend = (url: string, key: string) => Promise<string>;

const ofGuide: Backend = async (url, key) => {
  const block = (await Page.read("docs/guides/rooms.md")).block("ts", "async function chatToken");
  const code = block.replace("http://127.0.0.1:8080", url).replace(/^for .*/m, 'return (await chatToken("17")).roomId;');
  return new Function("process", `return (async () => {${code}})()`)({ env: { API_KEY: key } });
};

const ofExample: Backend = async (url, token) => {
  const log = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const end = vi.fn<(body?: string) => void>();
  const request = stub({ headers: { cookie: `customer=${"a".repeat(36)}` } });
  await serveChatToken(new RestClient({ url, token }), request, stub({ end, writeHead: () => ({ end }) }));
  const [body] = end.mock.lastCall ?? [];
  if (body === undefined) throw new Error(String(log.mock.lastCall?.[0]));
  return (JSON.parse(body) as { roomId: string }).roomId;
};

test.each([
  ["guide", ofGuide],
  ["example", ofExample],
])("the backend of the %s issues tokens for its own room after a restart, and none for that of a member", async (_name, backend) => {
  const options = { dataDir: await temporaryFolder(), catalogue: new AgentCatalogue({ helpdesk: { runtime: "demo", script: "echo" } }) };
  const before = await startRoomsGateway(options);
  const permissions = ["room:create", "room:read", "room:write", "room:manage", "session:create", "session:write"];
  const response = await before.request("POST", "/api/v1/api-keys", { token: OWNER, body: { name: "Shop", permissions } });
  const { key } = (await response.json()) as { key: string };
  const id = await backend(before.url, key);
  await before.close();
  const gateway = await startRoomsGateway(options);
  expect(await backend(gateway.url, key)).toBe(id);
  await gateway.call(OWNER, "DELETE", `/${id}`);
  await gateway.create(BOB, { id, name: "Taken", visibility: "private" });
  await expect(backend(gateway.url, key)).rejects.toThrow("belongs to another user");
});
