import type { OperationModel } from "@diminuendo/typespec-protocol/model";
import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { verifyMatch } from "../../runner/connection.ts";
import type { Json, JsonObject } from "../../trace/format.ts";

/** Valid request bodies by path, so that only the key can cause a rejection. */
const BODIES: Readonly<Record<string, JsonObject>> = {
  "/api/v1/kv/{namespace}/{key}": { value: 1 },
  "/api/v1/batch": { operations: [{ op: "check", namespace: "conformance", key: "none", cas: 0 }] },
  "/api/v1/cluster/join": { nodeId: "nobody", address: "127.0.0.1:1", learner: true },
  "/api/v1/cluster/remove": { nodeId: "nobody" },
  "/api/v1/cluster/transfer": { nodeId: "nobody" },
};

/** Sends a valid request to an endpoint. */
async function ask(context: CheckContext, { method, path, body, parameters }: OperationModel, as: string | null): Promise<Json> {
  const query = parameters.flatMap(({ in: place, required, name }) =>
    place === "query" && required ? [`${name}=${name === "since" ? "0" : "conformance"}`] : [],
  );
  const filled = path.replace("{namespace}", "conformance").replace("{key}", "none");
  const answer = await context.request({
    service: "concordance",
    as,
    method,
    path: query.length === 0 ? filled : `${filled}?${query.join("&")}`,
    ...(body === null ? {} : { body: BODIES[path] ?? {} }),
  });
  return answer as unknown as Json;
}

/** Checks which keys each endpoint accepts. */
export const ACCESS_CHECKS: Check[] = [
  {
    id: "concordance/rest/keys",
    covers: ["CC-AUTH-1"],
    about: "Every endpoint that requires a key fails with UNAUTHORIZED without a key, and with an unknown one.",
    needs: {},
    async run(context) {
      const guarded = context.spec.concordance.operations.filter(({ access }) => access !== "none");
      for (const operation of guarded) {
        for (const as of [null, "unknown"]) {
          const expected = { status: 401, body: { error: { code: "UNAUTHORIZED", message: { $is: "text" } } } };
          verifyMatch(expected, await ask(context, operation, as), "CC-AUTH-1");
        }
      }
    },
  },
  {
    id: "concordance/rest/read-only",
    covers: ["CC-AUTH-2"],
    about: "With the agent key, every endpoint that changes data fails with READ_ONLY, and all others succeed.",
    needs: {},
    async run(context) {
      for (const operation of context.spec.concordance.operations) {
        const answer = await ask(context, operation, "agent");
        const expected: Json =
          operation.access === "write"
            ? { status: 403, body: { error: { code: "READ_ONLY" } } }
            : { status: { $oneOf: [200, 404] }, body: { $not: { error: { code: "READ_ONLY" } } } };
        verifyMatch(expected, answer, "CC-AUTH-2");
      }
    },
  },
];
