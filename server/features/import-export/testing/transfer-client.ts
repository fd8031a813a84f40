import { setTimeout } from "node:timers/promises";
import { expect } from "vitest";
import type {
  Export,
  HistoryMessage,
  Import,
  NewExport,
  NewImport,
  Session,
  TransferProblem,
} from "../../../../generated/gateway/types.ts";
import { modelValidator } from "../../../../spec/test/reference-validators.ts";
import { formOf } from "../../skills/testing/skill-uploads.ts";

const POLL_MS = 20;

/** A caller of the REST interface that exports and imports. */
export class TransferClient {
  readonly #gateway: { readonly url: string };
  readonly #token: string;

  constructor(gateway: { readonly url: string }, token = "acme~ada") {
    this.#gateway = gateway;
    this.#token = token;
  }

  fetch(method: string, path: string, body?: unknown): Promise<Response> {
    const isJson = body !== undefined && !(body instanceof FormData);
    return fetch(`${this.#gateway.url}/api/v1/${path}`, {
      method,
      headers: { authorization: `Bearer ${this.#token}`, ...(isJson ? { "content-type": "application/json" } : {}) },
      body: isJson ? JSON.stringify(body) : ((body as FormData | undefined) ?? null),
    });
  }

  /** Sends a request that must succeed. */
  async call<Body = { id: string }>(method: string, path: string, body?: unknown): Promise<Body> {
    const response = await this.fetch(method, path, body);
    const text = await response.text();
    expect(response.ok, `${method} ${path}: ${text}`).toBe(true);
    return (text === "" ? undefined : JSON.parse(text)) as Body;
  }

  /** Returns the error code of a request. */
  async refusal(method: string, path: string, body?: unknown): Promise<string | undefined> {
    return ((await (await this.fetch(method, path, body)).json()) as { code?: string }).code;
  }

  async items<Item = { id: string }>(path: string): Promise<Item[]> {
    return (await this.call<{ items: Item[] }>("GET", `${path}?limit=200`)).items;
  }

  sessions(): Promise<Session[]> {
    return this.items<Session>("sessions");
  }

  /** Returns the conversation of a session as lines of role and text. */
  async conversation(sessionId: string): Promise<string[]> {
    return (await this.items<HistoryMessage>(`sessions/${sessionId}/messages`)).map(({ role, text }) => `${role}: ${text}`);
  }

  async upload(content: Buffer | string, name = "export.zip"): Promise<string> {
    return (await this.call("POST", "files", formOf({ [name]: Buffer.from(content) }))).id;
  }

  async download(fileId: string): Promise<Buffer> {
    return Buffer.from(await (await this.fetch("GET", `files/${fileId}/content`)).arrayBuffer());
  }

  /** Waits for the end of an export or import. Returns it with its problems, each as a line. */
  async ended<View extends Export | Import>(path: string): Promise<View & { problems: string[] }> {
    for (;;) {
      const view = await this.call<View>("GET", path);
      expect(modelValidator(path.startsWith("exports") ? "Export" : "Import")(view), JSON.stringify(view)).toBe(true);
      // An attempt has failed that is not expected to.
      if (view.state === "queued") expect(view.error).toBeUndefined();
      if (view.endedAt !== undefined) return { ...view, problems: (await this.items<TransferProblem>(`${path}/problems`)).map(lineOf) };
      await setTimeout(POLL_MS);
    }
  }

  async export(body: NewExport = { what: "tenant" }) {
    const ended = await this.ended<Export>(`exports/${(await this.call("POST", "exports", body)).id}`);
    expect(ended).toMatchObject({ state: "done" });
    return { ...ended, archive: await this.download(ended.file?.id ?? "") };
  }

  /** Uploads a file, imports it, and deletes it. */
  async import(content: Buffer | string, options: Omit<NewImport, "fileId"> = {}) {
    const fileId = await this.upload(content, typeof content === "string" ? "conversations.json" : "export.zip");
    const ended = await this.ended<Import>(`imports/${(await this.call("POST", "imports", { fileId, ...options })).id}`);
    await this.call("DELETE", `files/${fileId}`);
    return ended;
  }
}

function lineOf({ severity, entry, position, message }: TransferProblem): string {
  return `${severity} ${entry}${position === undefined ? "" : `:${position}`} ${message}`;
}

/** Returns the numbers of a report as texts such as `2 done, 1 failed`, by kind. */
export function countsOf({ report }: Pick<Export, "report">): Record<string, string> {
  const textOf = (numbers: Record<string, number>) =>
    Object.entries(numbers).flatMap(([name, count]) => (count > 0 ? `${count} ${name}` : []));
  return Object.fromEntries((report?.counts ?? []).map(({ kind, ...numbers }) => [kind, textOf(numbers).join(", ")]));
}
