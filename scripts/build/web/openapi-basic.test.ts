import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { OpenApi } from "../../generate/openapi.ts";

const folderOf = (name: string) => (name.endsWith("-basic") ? "server/dist/docs" : "generated");
const textOf = (name: string) => readFileSync(new URL(`../../../${folderOf(name)}/openapi/${name}.json`, import.meta.url), "utf8");
const operationsOf = (name: string) =>
  Object.entries((JSON.parse(textOf(name)) as OpenApi).paths).flatMap(([path, item]) =>
    Object.entries(item).map(([method, operation]) => ({ name: `${method} ${path}`, ...operation })),
  );

test.each(["gateway", "concordance"])("each basic operation of %s has one type of result, and one of error", (protocol) => {
  for (const { name, responses } of operationsOf(`${protocol}-basic`)) {
    const typesOf = (statuses: RegExp) =>
      new Set(
        Object.entries(responses)
          .filter(([status]) => statuses.test(status))
          .map(([, { content }]) => JSON.stringify(content?.["application/json"]?.schema ?? content === undefined)),
      );
    expect(typesOf(/^([23]..|default)$/).size, name).toBe(1);
    expect(typesOf(/^([45]..|default)$/).size, name).toBeLessThanOrEqual(1);
  }
});

test("the basic document keeps every operation without a body or with JSON, and none with a form", () => {
  const kept = new Set(operationsOf("gateway-basic").map(({ name }) => name));
  for (const { name, requestBody } of operationsOf("gateway")) {
    const types = Object.keys(requestBody?.content ?? {}).join();
    if (types === "" || types === "application/json") expect(kept, name).toContain(name);
  }
  expect(kept).not.toContain("post /api/v1/files");
});

test("the basic document defines exactly the schemas that it refers to", () => {
  const text = textOf("gateway-basic");
  const referred = new Set(text.match(/(?<=#\/components\/schemas\/)[^"/]+/g));
  expect(new Set(Object.keys(JSON.parse(text).components.schemas))).toEqual(referred);
});
