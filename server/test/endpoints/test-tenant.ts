import { expect } from "vitest";
import type { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import type { TestGateway } from "../fixtures/test-gateway.ts";
import { type Answer, documentedAnswer } from "./answer.ts";
import { ENDPOINTS, type Endpoint, type EndpointRequest, endpointAt, endpointNamed, exampleRequest, urlOf } from "./endpoints.ts";
import { type FixtureTenant, type RequestValues, uniqueName } from "./fixture.ts";

type Fields = Readonly<Record<string, unknown>>;

const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** A tenant whose owner calls endpoints. */
export class TestTenant implements FixtureTenant {
  readonly id: string;
  readonly gateway: TestGateway;
  readonly agents: ScriptedAgents;
  readonly userId: string;
  readonly token: string;
  keepsState = false;

  constructor(gateway: TestGateway, agents: ScriptedAgents, userId: string, id = uniqueName()) {
    this.id = id;
    this.gateway = gateway;
    this.agents = agents;
    this.userId = userId;
    this.token = `${this.id}~${userId}`;
  }

  /** Returns another tenant of the gateway, with another owner. */
  neighbor(): TestTenant {
    return new TestTenant(this.gateway, this.agents, "eve", `x${this.id.slice(1)}`);
  }

  /**
   * Returns a request that succeeds. Each call creates new resources for it.
   *
   * @param given values in place of those of the endpoint's fixture
   */
  async prepare(endpoint: Endpoint, given?: RequestValues): Promise<EndpointRequest> {
    const values = given ?? (await endpoint.prepare(this));
    const example = exampleRequest(endpoint);
    const path = { ...values.path };
    for (const { 1: name = "", index } of endpoint.path.matchAll(/\{(\w+)\}/g)) {
      path[name] ??= await this.#create(endpoint.path.slice(0, index - 1), name, path);
    }
    if (given === undefined && !values.hasItems && endpoint.parameters.some(({ name }) => name === "cursor"))
      await this.#addItem(endpoint.path, path);
    const isJson = endpoint.body !== null;
    const body = isJson ? await this.complete(example.body as Fields, values.body as Fields) : values.body;
    // The fixture of a resource has the parameters of all its endpoints.
    const own = Object.entries(values.query ?? {}).filter(([name]) => endpoint.parameters.some((one) => one.name === name));
    const query = { ...example.query, ...(given?.query ?? Object.fromEntries(own)) };
    const headers = { ...example.headers, ...values.headers };
    return { endpoint, path, query, headers, ...(body === undefined ? {} : { body }) };
  }

  /** Sends a request, and checks that the spec documents the answer. @param url origin of a proxy in front of the gateway */
  async send(request: EndpointRequest, url = this.gateway.url): Promise<Answer> {
    const { endpoint, body } = request;
    const isJson = endpoint.body !== null;
    const response = await fetch(url + urlOf(request), {
      method: endpoint.method,
      headers: { authorization: `Bearer ${this.token}`, ...(isJson ? { "content-type": "application/json" } : {}), ...request.headers },
      body: isJson ? JSON.stringify(body) : ((body as FormData | Blob | undefined) ?? null),
    });
    return documentedAnswer(endpoint, response);
  }

  async call(key: string, given?: RequestValues): Promise<Answer["body"]> {
    const { status, text, body } = await this.send(await this.prepare(endpointNamed(key), given));
    expect(status, `${key} ${text}`).toBeLessThan(300);
    return body;
  }

  /**
   * Adapts the fields of an example to this tenant: `id` becomes unique, a field such as `projectId` names a new project, and URLs lead
   * to the gateway, so that no request leaves the machine.
   *
   * @param given fields that replace those of the example
   */
  async complete(example: Fields, given: Fields = {}): Promise<Fields> {
    const adapt = async (name: string, value: unknown): Promise<unknown> => {
      if (Array.isArray(value)) return Promise.all(value.map((item) => adapt(name, item)));
      if (typeof value === "object" && value !== null) return this.complete(value as Fields);
      if (typeof value !== "string") return value;
      if (name === "id") return uniqueName();
      if (value.startsWith("https://")) return this.gateway.url;
      const named = UUID.test(value) ? ENDPOINTS.find(({ path }) => new RegExp(`^[^{]+\\{${name}\\}$`).test(path)) : undefined;
      return named === undefined ? value : (await this.prepare(named)).path[name];
    };
    const fields: Record<string, unknown> = { ...example, ...given };
    for (const [name, value] of Object.entries(example)) if (!(name in given)) fields[name] = await adapt(name, value);
    return fields;
  }

  /** Adds an item to a list if endpoints create its items, so that the list is not empty. */
  async #addItem(collection: string, path: Readonly<Record<string, string>>): Promise<void> {
    const create = endpointAt("POST", collection);
    const item = ENDPOINTS.find((one) => one.path.startsWith(`${collection}/{`));
    if (create !== undefined) await this.call(create.key, { ...(collection.includes("{") ? {} : await create.prepare(this)), path });
    else if (item !== undefined && !collection.includes("{")) await this.prepare(item);
  }

  /** Returns the ID of a new item of a collection, created by `POST` or `PUT`; or that of the first item if the API creates none. */
  async #create(collection: string, name: string, parents: Readonly<Record<string, string>>): Promise<string> {
    const source = endpointAt("POST", collection) ?? endpointAt("PUT", `${collection}/{${name}}`) ?? endpointAt("GET", collection);
    if (source === undefined) throw new Error(`No endpoint creates or lists ${collection}. Return {${name}} from a fixture.`);
    const values = await source.prepare(this);
    const path = { ...(source.method === "PUT" ? { [name]: uniqueName() } : {}), ...values.path, ...parents };
    const body = await this.call(source.key, { ...values, path });
    const item = source.method === "GET" ? body.items[0] : body;
    const id = path[name] ?? item?.[name] ?? item?.id;
    if (id === undefined) throw new Error(`${source.key} returns no ID. Return {${name}} from a fixture.`);
    return id;
  }
}
