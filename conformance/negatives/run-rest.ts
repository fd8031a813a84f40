import { call } from "../wire/http.ts";
import type { Case, CaseResult } from "./case.ts";
import { bearer, type Server } from "./conversation.ts";
import { type Answer, errorAnswer, judge, objectMembers } from "./judge.ts";
import { inParallel } from "./run-cases.ts";

/** Runs the cases of a REST API. */
export async function runRest(server: Server, cases: readonly Case[]): Promise<CaseResult[]> {
  const verdicts: CaseResult[] = [];
  await inParallel(cases, async (one) => {
    verdicts.push(judge(one, await sendRequest(server, one)));
  });
  return verdicts;
}

async function sendRequest(server: Server, { sent }: Case): Promise<Answer> {
  if (!("path" in sent)) throw new Error("The case is not an HTTP request.");
  const { method, path, headers, body } = sent;
  const text = body === undefined ? {} : { body: JSON.stringify(body) };
  const answer = await call({ url: server.url + path, method, headers: { ...bearer(server), ...headers }, ...text });
  if (answer.status < 400) return { code: null, number: answer.status, paths: [] };
  const members = objectMembers(answer.body);
  // Errors of the gateway are the body itself; those of Concordance are in its field `error`.
  return errorAnswer("error" in members ? objectMembers(members["error"]) : members, answer.status);
}
