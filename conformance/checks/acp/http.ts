import { setTimeout as delay } from "node:timers/promises";
import type { Check } from "../../runner/check.ts";
import { verifyMatch } from "../../runner/connection.ts";
import type { Json, JsonObject } from "../../trace/format.ts";

const HTTP_IDLE_RULE = "ACP-HTTP-1";
/** Additional wait after a timeout, so that a busy gateway has noticed it. */
const HTTP_IDLE_SLACK_MS = 10_000;

/** Checks of the idle timeout of `/acp` over HTTP. */
export const HTTP_CHECKS: Check[] = [
  {
    id: "acp-v1/http/idle",
    covers: [HTTP_IDLE_RULE],
    about: "An HTTP connection without a request or an open stream is closed after acpHttpIdle; one with a stream stays open.",
    needs: {},
    async run(context) {
      const post = (message: JsonObject, headers: Record<string, string> = {}) =>
        context.request({ method: "POST", path: "/acp", headers, body: { jsonrpc: "2.0", ...message } });
      const open = async () => {
        const { headers } = await post({ id: 0, method: "initialize", params: { protocolVersion: 1 } });
        return { "acp-connection-id": headers["acp-connection-id"] ?? "" };
      };
      const [idle, watched] = [await open(), await open()];
      const stream = await context.open({ path: "/acp", sse: true, headers: watched }, HTTP_IDLE_RULE);
      await delay(context.limit("acpHttpIdle") + HTTP_IDLE_SLACK_MS);
      const list = { id: 1, method: "session/list", params: {} };
      verifyMatch({ status: 404, body: { code: "NOT_FOUND" } }, (await post(list, idle)) as unknown as Json, HTTP_IDLE_RULE);
      verifyMatch({ status: 202 }, (await post(list, watched)) as unknown as Json, HTTP_IDLE_RULE);
      await stream.until({ data: { id: 1, result: { sessions: [] } } }, HTTP_IDLE_RULE);
    },
  },
];
