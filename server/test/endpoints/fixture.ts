import { randomBytes } from "node:crypto";
import { onTestFinished } from "vitest";
import type { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import type { Config } from "../../core/config/environment.ts";
import type { TestGateway } from "../fixtures/test-gateway.ts";
import type { Answer } from "./answer.ts";

/** Parts of a request, by their names on the wire. */
export interface RequestValues {
  readonly path?: Readonly<Record<string, string>>;
  readonly query?: Readonly<Record<string, string>>;
  readonly headers?: Readonly<Record<string, string>>;
  /** Fields of a JSON body, of which undefined ones are left out; or a form, or bytes. */
  readonly body?: Readonly<Record<string, unknown>> | FormData | Blob;
  /** True if the fixture has filled the list that the request reads. */
  readonly hasItems?: true;
}

/** The tenant in which a fixture creates its state. */
export interface FixtureTenant {
  readonly id: string;
  readonly gateway: TestGateway;
  readonly agents: ScriptedAgents;
  readonly userId: string;
  readonly token: string;
  /** True if the prepared requests are only sent to be rejected, so that they use nothing up. */
  readonly keepsState?: boolean;
  /** Prepares and sends a request that must succeed. Returns the body of the answer. */
  call(key: string, given?: RequestValues): Promise<Answer["body"]>;
}

/** Creates the state that a request needs to succeed. Returns the values that differ from the example of the spec. */
export type Prepare = (tenant: FixtureTenant) => RequestValues | Promise<RequestValues>;

/** Default export of a file `server/…/testing/NAME.fixture.ts`. A resource needs one only if the examples of the spec do not suffice. */
export interface Fixture {
  /** By endpoint (`Sessions.steer`), by resource for its other endpoints (`Sessions`), or by message (`stop_turn`). */
  readonly requests: Readonly<Record<string, Prepare>>;
  /** Settings of the gateway that all endpoints share. */
  readonly config?: Partial<Config>;
  /** Settings of a gateway that only the resource of `requests` uses, because they would disturb the shared one. */
  readonly privateGateway?: Partial<Config>;
  /** True if `requests` end their gateway, so that each test needs a new one. */
  readonly endsGateway?: true;
  /** True if the IDs in the paths of `requests` mean the same to all tenants, as the names of agents do. */
  readonly hasGlobalIds?: true;
}

/** Lets the requests of a tenant in one test share state that is expensive to create, and that they do not use up. */
export function oncePerTest<State>(create: (tenant: FixtureTenant) => Promise<State>): (tenant: FixtureTenant) => Promise<State> {
  const created = new Map<FixtureTenant, Promise<State>>();
  return (tenant) => {
    const state = created.get(tenant) ?? create(tenant);
    if (!created.has(tenant)) onTestFinished(() => void created.delete(tenant));
    created.set(tenant, state);
    return state;
  };
}

/** Like `oncePerTest`, for state that requests use up: only those of a tenant with `keepsState` share it. */
export function onceIfKept<State>(create: (tenant: FixtureTenant) => Promise<State>): (tenant: FixtureTenant) => Promise<State> {
  const shared = oncePerTest(create);
  return (tenant) => (tenant.keepsState ? shared(tenant) : create(tenant));
}

/** Returns a random word of eight letters and digits. */
export function uniqueName(): string {
  return `n${randomBytes(4).toString("hex").slice(1)}`;
}
