import { expect, test } from "vitest";
import { memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { CredentialScopeGuard } from "../credential-scope.ts";
import { ProcessStarter } from "./process-starter.ts";
import { SessionProcessesOperations } from "./processes-operations.ts";
import { ProcessesService } from "./processes-service.ts";

/** Returns a call of `bob` in a session that uses a personal key of its creator. */
function callIn(createdBy: string): never {
  const record = stub({ id: "session", createdBy, credentialScope: "personal" });
  const session = { record, scope: new CredentialScopeGuard(record, pass), log: {}, state: { closing: null }, deletion: null };
  return stub({ session, membership: memberWithout(), resourceId: async () => "process" });
}

function open(createdBy: string, { isDevelopment = false, isolation = undefined as object | undefined, runsCommands = false }) {
  const agents = { driven: () => ({ entry: { runtime: "acp" } }), runsCommands: () => runsCommands };
  const starter = new ProcessStarter(
    stub({
      isDevelopment,
      catalogues: { of: async () => agents },
      sandboxPolicy: { isolationOf: () => isolation },
      hosts: { processes: [] },
      storage: { layout: { workspace: pass } },
    }),
  );
  return outcomeOf(() => new SessionProcessesOperations(stub({ starter, now: Date.now })).create(stub({ body: {} }), callIn(createdBy)));
}

test("a terminal needs development mode, a sandbox, or an agent that runs commands", async () => {
  expect(await open("bob", {})).toMatch(/^FORBIDDEN: A terminal needs a sandbox/);
  for (const reason of [{ isDevelopment: true }, { isolation: {} }, { runsCommands: true }])
    expect(await open("bob", reason)).toBe("passed");
});

test("only its creator opens and uses the terminals of a session with a personal key", async () => {
  const link = { sessions: new Map([["session", { items: [{ id: "process" }] }]]), call: pass };
  const service = new ProcessesService(stub({ processesOf: () => link }), stub({}));
  expect(await open("ada", { runsCommands: true })).toMatch(/^FORBIDDEN: .*personal key/);
  for (const name of ["writeProcess", "resizeProcess"] as const) {
    const use = (createdBy: string, processId: string) => outcomeOf(() => service[name](stub({ processId }), callIn(createdBy)));
    expect(await use("ada", "process")).toMatch(/^FORBIDDEN: .*personal key/);
    expect(await use("bob", "of-another-session")).toMatch(/^NOT_FOUND/);
    expect(await use("bob", "process")).toBe("passed");
  }
});

test("only participants with session:write learn of terminals", () => {
  const informed: string[] = [];
  const participants = Object.entries({ writer: memberWithout(), reader: memberWithout("session:write"), anonymous: null }).map(
    ([name, membership]) => ({ membership, deliverMessage: () => informed.push(name), flush: () => undefined }),
  );
  new ProcessesService(stub({}), stub({ participants: () => participants })).receive(
    stub({ type: "processes", sessionId: "id", items: [] }),
  );
  expect(informed).toEqual(["writer"]);
});
