import { expect, test } from "vitest";
import type { AuditPage } from "../../../generated/gateway/types.ts";
import { changeRows, registryPath } from "../../test/fixtures/disk-state.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import type { TestGateway } from "../../test/fixtures/test-gateway.ts";

const ADA = "acme~ada";

async function found(gateway: TestGateway, search: string): Promise<string[]> {
  const response = await gateway.request("GET", `/api/v1/audit?search=${encodeURIComponent(search)}`, { token: ADA });
  return ((await response.json()) as AuditPage).items.map(({ type, subjectname = "" }) => `${type} ${subjectname}`);
}

test("the audit has current names, and finds entries by them", async () => {
  const gateway = await useGateway({ withTokens: true });
  const ada = await gateway.connect(ADA);
  const id = await ada.createSession("echo", { name: "Respect Rétry-After" });
  await ada.createSession("echo", { name: "Pick a greeting" });
  const renamed = "session.created Respect Rétry-After";
  expect(await found(gateway, "RETRY respect")).toEqual([renamed]);
  expect(await found(gateway, `created ${id}`)).toEqual([renamed]);
  expect(await found(gateway, "ada retry")).toEqual([renamed]);
  expect(await found(gateway, "retry greeting")).toEqual([]);
  expect(await found(gateway, "%")).toEqual([]);
  await gateway.request("DELETE", `/api/v1/sessions/${id}`, { token: ADA });
  expect(await found(gateway, "retry")).toEqual([]);
  expect(await found(gateway, id)).toEqual(["session.deleted ", "session.created "]);
});

/** Follows the audit from a position. Returns the position of the first entry, or the code of the error. */
async function next(gateway: TestGateway, position: string): Promise<string> {
  const closing = new AbortController();
  const headers = { accept: "text/event-stream", authorization: `Bearer ${ADA}`, "last-event-id": position };
  const response = await fetch(`${gateway.url}/api/v1/audit`, { headers, signal: closing.signal });
  if (response.status !== 200) return ((await response.json()) as { code: string }).code;
  let text = "";
  for await (const piece of response.body?.pipeThrough(new TextDecoderStream()) ?? []) {
    text += piece;
    const [, id] = /id: (\S+)\nevent: /.exec(text) ?? [];
    if (id === undefined) continue;
    closing.abort();
    return id;
  }
  throw new Error("The stream ended.");
}

test("a position of the time before a restored backup is recognized, although its number exists again", async () => {
  const gateway = await useGateway({ withTokens: true });
  const ada = await gateway.connect(ADA);
  for (let count = 0; count < 3; count++) await ada.createSession("echo");
  const second = await next(gateway, "1");
  const third = await next(gateway, second);
  expect([second, third]).toEqual([expect.stringMatching(/^2:/), expect.stringMatching(/^3:/)]);
  // A backup with two entries was restored, and two more were added since.
  const registry = registryPath(gateway.dataDir, gateway.tenantId("acme"));
  changeRows(registry, "UPDATE journal SET id = '019ce1ae-5c40-7a3b-9d2e-4f6a8b1c3d5' || (sequence % 10) WHERE sequence > 2");
  expect(await next(gateway, third)).toBe("COMPACTED");
  expect(await next(gateway, second)).toMatch(/^3:/);
  expect(await next(gateway, "3")).toMatch(/^4:/);
  expect(await next(gateway, "3:no-id")).toBe("INVALID_MESSAGE");
});
