import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { objectMembers } from "../trace/match.ts";
import { call } from "../wire/http.ts";
import type { Case, CaseResult, Surface } from "./case.ts";
import { bearer, type Server } from "./conversation.ts";
import { readExamples } from "./examples.ts";
import { concordanceCases, gatewayCases } from "./generate.ts";
import { runAcp, runRest, runStream, runWs } from "./send-cases.ts";
import { concordanceState, gatewayState } from "./state.ts";

/** Results of the cases of a surface. */
export interface SurfaceResults {
  surface: Surface;
  verdicts: CaseResult[];
}

type Execute = (cases: readonly Case[]) => Promise<CaseResult[]>;

/**
 * Runs all cases of a gateway, or of some of its surfaces. Creates a session, projects, devices and settings and does not remove
 * them, so use a disposable tenant.
 */
export async function runGateway(protocol: ProtocolModel, server: Server, surfaces?: readonly Surface[]): Promise<SurfaceResults[]> {
  const cases = gatewayCases(protocol, readExamples(protocol), surfaces);
  const session = await newSession(server);
  const state = () => gatewayState(protocol, server, session);
  return await inTurn(
    cases.map((one) => aboutSession(one, session)),
    state,
    chosen(surfaces, {
      ws: (some) => runWs(protocol, server, some),
      acp: (some) => runAcp(protocol, server, some),
      "gateway-rest": (some) => runRest(server, some),
    }),
  );
}

/** Runs all cases of a Concordance node, or of some of its surfaces. Leaves entries behind. */
export async function runConcordance(protocol: ProtocolModel, server: Server, surfaces?: readonly Surface[]): Promise<SurfaceResults[]> {
  const cases = concordanceCases(protocol, readExamples(protocol));
  return await inTurn(
    cases,
    () => concordanceState(server),
    chosen(surfaces, {
      stream: (some) => runStream(protocol, server, some),
      "concordance-rest": (some) => runRest(server, some),
    }),
  );
}

function chosen(surfaces: readonly Surface[] | undefined, all: Partial<Record<Surface, Execute>>): Partial<Record<Surface, Execute>> {
  const entries = Object.entries(all).filter(([surface]) => surfaces?.includes(surface as Surface) ?? true);
  return Object.fromEntries(entries);
}

/** Runs the invalid cases first and checks that none had an effect, then the valid ones. */
async function inTurn(
  cases: readonly Case[],
  state: () => Promise<string>,
  surfaces: Partial<Record<Surface, Execute>>,
): Promise<SurfaceResults[]> {
  const found = new Map<Surface, CaseResult[]>();
  for (const verdict of ["refused", "accepted"] as const) {
    for (const [surface, execute] of Object.entries(surfaces) as [Surface, Execute][]) {
      const some = cases.filter((one) => one.surface === surface && one.expected.verdict === verdict);
      const before = verdict === "refused" ? await state() : "";
      const verdicts = await execute(some);
      const isSame = verdict === "accepted" || (await state()) === before;
      found.set(surface, [...(found.get(surface) ?? []), ...verdicts, ...(isSame ? [] : [changed(surface)])]);
    }
  }
  return [...found].map(([surface, verdicts]) => ({ surface, verdicts }));
}

function changed(surface: Surface): CaseResult {
  return { caseId: `${surface} nothing changed`, verdict: "failed", expected: "the same as before", received: "something else" };
}

/** Sends invalid requests to an existing session, and valid ones to an unknown session, so that they have no effect. */
function aboutSession(one: Case, session: string): Case {
  if (one.session === null || one.expected.verdict === "accepted") return one;
  return { ...one, sent: JSON.parse(JSON.stringify(one.sent).replaceAll(one.session, session)) as Case["sent"] };
}

async function newSession(server: Server): Promise<string> {
  const headers = { ...bearer(server), "content-type": "application/json" };
  const agents = objectMembers((await call({ url: `${server.url}/api/v1/agents`, method: "GET", headers })).body)["items"];
  const agentType = Array.isArray(agents) ? objectMembers(agents[0])["agentType"] : undefined;
  const made = await call({ url: `${server.url}/api/v1/sessions`, method: "POST", headers, body: JSON.stringify({ agentType }) });
  const { id } = objectMembers(made.body);
  if (typeof id !== "string") throw new Error(`Creating a session failed with status ${made.status}.`);
  return id;
}
