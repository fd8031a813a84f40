import { expect, test } from "vitest";
import { ask, bracketed, PATIENT } from "../../features/search/testing/searched-gateway.ts";
import { startModel } from "../../features/search/testing/test-model.ts";
import { ADA, formWith } from "../../features/tenants/testing/test-tenants.ts";
import { startThreeGateways } from "../tenants/testing/three-gateways.ts";

test("each gateway finds what was written at another, and embeds nothing again after a restart", async () => {
  const model = await startModel();
  const { a, b, c, start } = await startThreeGateways({ config: { embedding: { url: model.url, model: "small", apiKey: "key" } } });
  const found = async ({ url }: { url: string }, q: string, meaning = "false") =>
    (await ask(url, "/search", { q, meaning })).items.flatMap(({ role, snippet }) => (role === "agent" ? [] : bracketed(snippet))).sort();
  const client = await a.connect(ADA);
  const sessionId = await client.createSession("echo", { name: "Talk" });
  await client.join(sessionId);
  await client.runTurn(sessionId, "My car is broken");
  await b.ada("POST", "files", formWith("note.txt", "A broken window"));
  expect(await found(c, "broken")).toEqual(["A [broken] window", "My car is [broken]"]);
  await client.runTurn(sessionId, "The puppy barks");
  expect(await found(c, "barks")).toEqual(["The puppy [barks]"]);
  await expect.poll(() => found(c, "dog", "true"), PATIENT).toEqual(["The puppy barks"]);

  await c.close();
  await client.runTurn(sessionId, "The bill is due");
  model.texts.length = 0;
  const restarted = await start({ dataDir: c.dataDir });
  await expect.poll(() => found(restarted, "invoice", "true"), PATIENT).toEqual(["The bill is due"]);
  expect(await found(restarted, "automobile", "true")).toEqual(["My car is broken"]);
  expect(model.texts.filter((text) => /broken|barks/.test(text))).toEqual([]);

  await client.request({ type: "delete_session", sessionId }, "session_deleted");
  expect(await found(restarted, "broken")).toEqual(["A [broken] window"]);
});
