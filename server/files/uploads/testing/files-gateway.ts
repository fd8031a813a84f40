import { createHash } from "node:crypto";
import { request } from "node:http";
import { expect } from "vitest";
import type { FileLink, FileUsage, ResumableUpload, Upload, UploadedFile } from "../../../../generated/gateway/types.ts";
import { until } from "../../../test/fixtures/concordance-process.ts";
import { startTestGateway, type TestGatewayOptions } from "../../../test/fixtures/test-gateway.ts";

export const ADA = "acme~ada";
export const BYTES_TYPE = { "content-type": "application/offset+octet-stream" };

/** A response whose body was read. */
export interface Answer<Body> {
  readonly status: number;
  readonly headers: Headers;
  readonly bytes: Buffer;
  /** The parsed JSON; an empty object for other content. */
  readonly body: Body & { code?: string; detail?: string };
}

type Content = string | Uint8Array;

export function hashOf(content: Content): string {
  return createHash("sha256").update(content).digest("hex");
}

/** Encodes `Upload-Metadata`. */
export function metadata(values: Record<string, string>): Record<string, string> {
  const pairs = Object.entries(values).map(([key, value]) => `${key} ${Buffer.from(value).toString("base64")}`);
  return { "upload-metadata": pairs.join(",") };
}

/** Requests of one user about files. */
export class FilesUser {
  readonly url: string;
  readonly token: string;

  constructor(url: string, token = ADA) {
    this.url = url;
    this.token = token;
  }

  /** @param body bytes, a form, or a value to send as JSON */
  async ask<Body = object>(method: string, path: string, body?: object, headers: Record<string, string> = {}): Promise<Answer<Body>> {
    const isJson = body !== undefined && !(body instanceof FormData || body instanceof Uint8Array);
    const response = await fetch(`${this.url}/api/v1${path}`, {
      method,
      headers: { authorization: `Bearer ${this.token}`, ...(isJson && { "content-type": "application/json" }), ...headers },
      body: isJson ? JSON.stringify(body) : ((body ?? null) as BodyInit | null),
    });
    const bytes = Buffer.from(await response.arrayBuffer());
    const hasJson = bytes.length > 0 && response.headers.get("content-type")?.includes("json");
    return { status: response.status, headers: response.headers, bytes, body: hasJson ? JSON.parse(bytes.toString()) : {} };
  }

  /** Sends a form with one file. */
  post(content: Content, { name = "a.txt", query = "", headers = {} } = {}): Promise<Answer<Upload>> {
    const form = new FormData();
    form.append("file", new File([content as BlobPart], name));
    return this.ask("POST", `/files${query}`, form, headers);
  }

  /** Uploads a file that is kept, and returns its ID. */
  async upload(content: Content, name = "a.txt"): Promise<string> {
    const { status, body } = await this.post(content, { name, query: "?keep=true" });
    expect(status).toBe(201);
    return body.id;
  }

  begin(size: number, headers: Record<string, string> = {}): Promise<Answer<ResumableUpload>> {
    return this.ask("POST", "/uploads", undefined, { "upload-length": String(size), ...headers });
  }

  append(id: string, offset: number, content: Content): Promise<Answer<object>> {
    return this.ask("PATCH", `/uploads/${id}`, Buffer.from(content), { ...BYTES_TYPE, "upload-offset": String(offset) });
  }

  async offset(id: string): Promise<number> {
    return (await this.ask<ResumableUpload>("GET", `/uploads/${id}`)).body.offset;
  }

  content(id: string, headers: Record<string, string> = {}): Promise<Answer<object>> {
    return this.ask("GET", `/files/${id}/content`, undefined, headers);
  }

  async list(query = ""): Promise<UploadedFile[]> {
    return (await this.ask<{ items: UploadedFile[] }>("GET", `/files${query}`)).body.items;
  }

  async usage(): Promise<FileUsage> {
    return (await this.ask<FileUsage>("GET", "/files/usage")).body;
  }

  async sign(id: string, body: object = {}): Promise<FileLink> {
    return (await this.ask<FileLink>("POST", `/files/${id}/sign`, body)).body;
  }
}

/** Sends the beginning of a body, and waits until the gateway has it. */
export async function beginAppending(user: FilesUser, id: string, offset: number, content: string) {
  const headers = { authorization: `Bearer ${user.token}`, ...BYTES_TYPE, "upload-offset": offset };
  const sending = request(`${user.url}/api/v1/uploads/${id}`, { method: "PATCH", headers }).on("error", () => undefined);
  const status = new Promise((resolve) => sending.once("response", ({ statusCode }) => resolve(statusCode)));
  sending.write(content);
  await until("the bytes have arrived", async () => (await user.offset(id)) === offset + content.length);
  return { sending, status };
}

/** Starts a gateway whose clock the test sets, with `ada` as the owner of the tenant `acme`. */
export async function startFilesGateway(options: TestGatewayOptions = {}, clock = { now: Date.now() }) {
  const gateway = await startTestGateway({ withTokens: true, now: () => clock.now, ...options });
  /** Gives a user a role in `acme`. */
  const member = async (userId: string, role: string) => {
    await (await gateway.connect(ADA)).request({ type: "manage_members", action: "add", userId, role }, "member_list");
    return new FilesUser(gateway.url, `acme~${userId}`);
  };
  return { gateway, clock, member, ada: new FilesUser(gateway.url) };
}
