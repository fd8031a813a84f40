import type { Check } from "../../runner/check.ts";
import { verify } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";

/** Checks of pauses and usage limits, as far as they need no provider. */
export const PAUSE_CHECKS: readonly Check[] = [
  {
    id: "rest/no-pause",
    covers: ["REST-PAUSE-1"],
    about: "The pause of a session that is not paused can be neither resumed nor stopped.",
    needs: {},
    async run(context) {
      const { body: session } = await context.request({ method: "POST", path: "/api/v1/sessions", body: { agentType: "scripted" } });
      const path = `/api/v1/sessions/${String((session as JsonObject)["id"])}/pause`;
      for (const request of [{ path: `${path}/resume`, body: {} }, { path: `${path}/stop` }]) {
        const { body } = await context.request({ method: "POST", ...request });
        verify((body as JsonObject | null)?.["code"] === "INVALID_STATE", "REST-PAUSE-1", "The request was not rejected.", body);
      }
    },
  },
];
