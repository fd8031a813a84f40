import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { MarkedText, SearchPage, SearchSuggestions } from "../../../../generated/gateway/types.ts";
import { eventually } from "../../../../scripts/test/eventually.ts";
import { type SharedGatewayOptions, useGateway } from "../../../test/fixtures/shared-gateway.ts";
import type { TestGateway } from "../../../test/fixtures/test-gateway.ts";

export const ADA = "acme~ada";
/** Options of waits that also end on a busy machine. */
export const PATIENT = { interval: 50 };

type Parameters = Readonly<Record<string, string>>;

/** Returns a text with its marks in brackets. */
export function bracketed(pieces: readonly MarkedText[]): string {
  return pieces.map(({ text, marked }) => (marked ? `[${text}]` : text)).join("");
}

/** Repeats a query until the index is complete. @param path `/search` or `/search/suggest` */
export function ask<Body = SearchPage>(url: string, path: string, parameters: Parameters, token = ADA): Promise<Body> {
  return eventually(async () => {
    const response = await fetch(`${url}/api/v1${path}?${new URLSearchParams(parameters)}`, {
      headers: { authorization: `Bearer ${token}` },
    });
    const body = await response.json();
    expect(body).toMatchObject({ complete: true });
    return body as Body;
  });
}

/** Returns the bytes of the files of the index of `acme`, as a text. */
export function indexBytes({ dataDir, tenantId }: TestGateway): string {
  const folder = join(dataDir, "tenants", tenantId("acme"));
  const names = readdirSync(folder).filter((name) => name.startsWith("search.db"));
  return names.map((name) => readFileSync(join(folder, name), "latin1")).join("");
}

/** Returns a gateway in which Ada owns the tenant. */
export async function startSearchedGateway(options: SharedGatewayOptions = {}) {
  const gateway = await useGateway({ withTokens: true, ...options });
  const client = await gateway.connect(ADA);
  const search = (q: string, parameters: Parameters = {}, token = ADA) => ask(gateway.url, "/search", { q, ...parameters }, token);
  return {
    gateway,
    client,
    search,
    /** Returns the snippets of the prompts that a query finds. */
    prompts: async (q: string, parameters: Parameters = {}) =>
      (await search(q, parameters)).items.flatMap(({ role, snippet }) => (role === "user" ? [bracketed(snippet)] : [])),
    suggest: async (q: string, token = ADA) => (await ask<SearchSuggestions>(gateway.url, "/search/suggest", { q }, token)).items,
    /** Creates a session in which the agent `echo` repeats some prompts. */
    async converse(prompts: readonly string[], fields: Record<string, unknown> = { name: "Talk" }) {
      const sessionId = await client.createSession("echo", fields);
      await client.join(sessionId);
      const turnIds: string[] = [];
      for (const prompt of prompts) turnIds.push((await client.runTurn(sessionId, prompt)).turnId);
      return { sessionId, turnIds };
    },
    /** Sends a request that has to succeed. */
    async call<Body = { id: string }>(method: string, path: string, body?: unknown, token = ADA): Promise<Body> {
      const response = await gateway.request(method, `/api/v1${path}`, { token, body });
      const text = await response.text();
      expect(response.ok, text).toBe(true);
      return (text === "" ? undefined : JSON.parse(text)) as Body;
    },
  };
}
