import { expect, test } from "vitest";
import type { ConfigResponse } from "../../runtime/agent-runtime.ts";
import { testTools } from "../testing/test-tools.ts";

test("a model gets read_config once its session has values, and reads the current ones without permission", async () => {
  let answer: ConfigResponse = { json: "{}" };
  const readConfig = async (key: string | null) => (key === null ? answer : { json: JSON.stringify(`value of ${key}`) });
  const { tools, call } = await testTools({ groups: ["mcp"], contextTokens: 200, readConfig });
  expect(await tools.list(true)).toEqual([]);
  answer = { json: '{"a":1}' };
  expect(await (await testTools({ groups: [], readConfig })).tools.list(true)).toEqual([]);
  expect(await tools.list(true)).toMatchObject([{ name: "read_config" }]);
  expect(await call("read_config", {})).toMatchObject({ text: '{"a":1}' });
  expect(await call("read_config", { key: "a" })).toMatchObject({ text: '"value of a"' });
  answer = { json: JSON.stringify({ a: "x".repeat(100), b: 1 }) };
  expect((await call("read_config", {})).text).toMatch(/^\["a","b"\].*by these keys/s);
  answer = { code: "CONFIG_UNAVAILABLE", message: "Unavailable." };
  expect(await call("read_config", {})).toMatchObject({ text: "Unavailable.", isError: true });
});
