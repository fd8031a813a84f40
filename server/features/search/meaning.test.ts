import { expect, test, vi } from "vitest";
import { bracketed, PATIENT, startSearchedGateway } from "./testing/searched-gateway.ts";
import { startModel } from "./testing/test-model.ts";

test("with an embedding model, texts are also found by their meaning; without its answer, by their words", async () => {
  // On a busy machine, the model can miss the time limit of a query.
  vi.spyOn(AbortSignal, "timeout").mockImplementation(() => new AbortController().signal);
  const model = await startModel();
  const log: string[] = [];
  const config = { embedding: { url: model.url, model: "small", apiKey: "key-1" } };
  const { gateway, search, prompts, converse, call } = await startSearchedGateway({
    config,
    logLevel: "warn",
    logTo: (line) => log.push(line),
  });
  const { sessionId } = await converse(["poison vehicle", "My car is broken", "The puppy barks"]);
  const other = await converse(["An automobile for sale"]);
  const found = async () =>
    (await search("automobile")).items.flatMap(({ role, snippet, matchedBy }) =>
      role === "user" ? [[bracketed(snippet), matchedBy]] : [],
    );
  await expect.poll(found, PATIENT).toEqual([
    ["An [automobile] for sale", "words"],
    ["My car is broken", "meaning"],
  ]);
  expect([...model.keys]).toEqual(["Bearer key-1"]);
  expect(model.texts.filter((text) => text === "The puppy barks").length).toBeLessThanOrEqual(2);
  // A rejected query does not turn off the model for the next one.
  expect(await prompts("poison")).toEqual(["[poison] vehicle"]);
  expect(await prompts("automobile", { sessionId })).toEqual(["My car is broken"]);
  for (const page of [search("dog", { meaning: "false" }), search('"dog"'), search("invoice"), search("dog", {}, "other~eve")]) {
    expect((await page).total).toBe(0);
  }
  await call("DELETE", `/sessions/${other.sessionId}`);
  expect((await search("automobile")).total).toBe(2);
  expect(log).toEqual([]);

  model.isDown = true;
  expect([await prompts("dog"), await prompts("puppy")]).toEqual([[], ["The [puppy] barks"]]);
  expect(log.join()).toContain("status 503");
  expect(log.join()).not.toContain("key-1");

  await gateway.close();
  [model.isDown, model.texts] = [false, []];
  const next = await startSearchedGateway({ dataDir: gateway.dataDir, config: { embedding: { ...config.embedding, model: "large" } } });
  await expect.poll(() => next.prompts("dog"), PATIENT).toEqual(["The puppy barks"]);
  expect(model.texts).toContain("The puppy barks");
});
