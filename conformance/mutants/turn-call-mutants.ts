import type { JsonObject } from "../trace/format.ts";
import { isObject } from "../trace/match.ts";
import type { Mutant } from "./mutant.ts";
import { onHttp, replacedInBody } from "./tamper.ts";

/** Creates a mutant that changes the responses of `POST /api/v1/turns` that have a status. */
function onTurnCallResult(
  about: Pick<Mutant, "name" | "rule" | "about">,
  status: number,
  change: (body: JsonObject) => JsonObject,
): Mutant {
  return onHttp(about, () => ({
    answer: (request, answer) =>
      request.path === "/api/v1/turns" && answer.status === status && isObject(answer.body)
        ? { ...answer, body: change(answer.body) }
        : answer,
  }));
}

export const TURN_CALL_MUTANTS: readonly Mutant[] = [
  onTurnCallResult(
    { name: "call-without-files", rule: "REST-TURN-CALL-1", about: "Omits the files that a turn has changed." },
    200,
    (body) => ({
      ...body,
      changedFiles: [],
    }),
  ),
  onTurnCallResult({ name: "call-output-as-text", rule: "REST-TURN-CALL-2", about: "Returns the output as a string." }, 200, (body) =>
    "output" in body ? { ...body, output: JSON.stringify(body["output"]) } : body,
  ),
  onTurnCallResult(
    { name: "call-starts-again", rule: "REST-TURN-CALL-3", about: "Names a new turn for each repeated request." },
    202,
    (body) => ({
      ...body,
      turnId: crypto.randomUUID(),
    }),
  ),
  onHttp({ name: "misspelt-constraint-ignored", rule: "REST-TURN-CALL-4", about: "Ignores a misspelt constraint of a schema." }, () => ({
    request: (request) => replacedInBody(request, '"requierd"', '"x-requierd"'),
  })),
  onHttp({ name: "empty-schema-ignored", rule: "REST-TURN-CALL-5", about: "Takes the schema `{}` for none." }, () => ({
    request: (request) => replacedInBody(request, ',"outputSchema":{}', ""),
  })),
];
