import type { Check } from "../../runner/check.ts";
import { verify } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";

const METADATA = '{"messageId":1234567890123456789}';

/** Checks of integers that a double cannot represent. */
export const INTEGER_CHECKS: readonly Check[] = [
  {
    id: "rest/long-integers",
    covers: ["REST-INTEGERS-1"],
    about: "A 64-bit integer in the metadata of a session keeps its digits.",
    needs: {},
    async run(context) {
      const headers = { "content-type": "application/json" };
      const text = `{"agentType":"scripted","metadata":${METADATA}}`;
      const { body: session } = await context.request({ method: "POST", path: "/api/v1/sessions", headers, text });
      // The suite rounds the numbers of a response. The result of an MCP tool has the same JSON as a text.
      const params = { name: "get_session", arguments: { sessionId: String((session as JsonObject)["id"]) } };
      const call = { jsonrpc: "2.0", id: 1, method: "tools/call", params };
      const { body } = await context.request({ method: "POST", path: "/api/v1/mcp", body: call });
      verify(/messageId\W+1234567890123456789\b/.test(JSON.stringify(body)), "REST-INTEGERS-1", "The integer has changed.", body);
    },
  },
];
