import { expect, test } from "vitest";
import { refName, resolved } from "../../../spec/test/gateway-model.ts";
import { exampleRequest, FULL_EXAMPLES, urlOf } from "../../test/endpoints/endpoints.ts";
import { brokenValues } from "../../test/fixtures/broken-values.ts";
import { diskState, settle } from "../../test/fixtures/disk-state.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { OPERATIONS, refusal, urlWith } from "./testing/refusals.ts";

test("a query parameter that breaks a rule, or comes twice, is 400 and named", async () => {
  const gateway = await useGateway();
  let tried = 0;
  for (const operation of OPERATIONS) {
    for (const { wireName, in: place, schema } of operation.parameters) {
      if (place !== "query") continue;
      const { type, minimum, maximum, minLength, maxLength, pattern } = resolved(schema);
      const isEnum = resolved(schema).enum !== undefined;
      const wrong: string[] = [];
      if (type === "integer")
        wrong.push("", "a", "1.5", "1e1", "0x1", " 1", "1 ", "+1", "--1", "1,2", "null", "true", "Infinity", "９", "9".repeat(400));
      if (type === "boolean") wrong.push("", "1", "0", "yes", "TRUE", "null", "truefalse");
      if (minimum !== undefined) wrong.push(String(minimum - 1));
      if (maximum !== undefined) wrong.push(String(maximum + 1));
      if (minLength !== undefined) wrong.push("a".repeat(minLength - 1));
      if (maxLength !== undefined) wrong.push("a".repeat(maxLength + 1));
      if (isEnum) wrong.push("non sense", "../x");
      if (pattern !== undefined) wrong.push(...["non sense", "../x"].filter((text) => !new RegExp(pattern).test(text)));
      const queries = wrong.map((value) => `?${wireName}=${encodeURIComponent(value)}`);
      for (const query of [...queries, `?${wireName}=1&${wireName}=1`, `?${wireName}=1&${wireName}=2`]) {
        tried++;
        const { status, code, paths } = await refusal(gateway, operation.method, urlWith(operation, wireName, query));
        expect({ status, code }, `${operation.key} ${query}`).toEqual({ status: 400, code: "INVALID_MESSAGE" });
        expect(paths, `${operation.key} ${query}`).toContain(`/query/${wireName}`);
      }
    }
  }
  expect(tried).toBeGreaterThan(100);
});

test("a body that breaks a rule is 400 and names the field, and nothing changes", async () => {
  const gateway = await useGateway({ isPrivate: true });
  const client = await gateway.connect();
  const sessionId = await client.createSession();
  await settle(client);
  const before = diskState(gateway.dataDir);
  for (const operation of OPERATIONS) {
    if (operation.body === null) continue;
    const url = urlOf(exampleRequest(operation, { sessionId }));
    for (const { name, pointer, value } of brokenValues(operation.body, FULL_EXAMPLES.get(refName(operation.body.$ref ?? "")))) {
      const { status, code, paths } = await refusal(gateway, operation.method, url, { body: JSON.stringify(value) });
      expect({ status, code }, `${operation.key} ${pointer} ${name}`).toEqual({ status: 400, code: "INVALID_MESSAGE" });
      expect(paths, `${operation.key} ${pointer} ${name}`).toContain(`/body${pointer}`);
    }
  }
  await settle(client);
  expect(diskState(gateway.dataDir)).toEqual(before);
});
