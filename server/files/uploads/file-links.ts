import type * as rest from "../../../generated/gateway/operations.ts";
import { PATHS } from "../../../generated/gateway/paths.ts";
import type { FileLink, Permission } from "../../../generated/gateway/types.ts";
import type { TenantGate } from "../../core/platform/tenant-gate.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { SignedTokens } from "../../core/security/signed-tokens.ts";
import { eventEntry } from "../../core/storage/journal-entry.ts";
import type { Gateways } from "../../core/util/gateways.ts";
import { fileReader } from "./file-privacy.ts";
import { fileResponse } from "./file-response.ts";
import { fileNotFound, type Uploads } from "./uploads.ts";

/** The caller who has signed a link. */
export interface Signer {
  readonly tenantId: string;
  readonly userId: string;
  /** Null if the user has not used an API key. */
  readonly keyId: string | null;
}

/** Content of the token of a link. */
export interface LinkClaims extends Signer {
  readonly fileId: string;
}

export interface FileLinksOptions {
  readonly uploads: Uploads;
  readonly tokens: SignedTokens<LinkClaims>;
  readonly gate: Pick<TenantGate, "check">;
  readonly gateways: Pick<Gateways, "sync">;
  /** Returns the current permissions of a signer; none if the member or the key is gone. */
  readonly permissionsOf: (signer: Signer) => Promise<readonly Permission[]>;
}

/** Links by which anybody can download a file for a while. Each use is checked as a request of the signer would be. */
export class FileLinks implements rest.FileLinksOperations<Call> {
  readonly #options: FileLinksOptions;

  constructor(options: FileLinksOptions) {
    this.#options = options;
  }

  /** Signs a link to a file that the caller may read, and records that in the journal. */
  async sign({ membership: { tenantId, userId, key }, actor, http }: Call, fileId: string, seconds: number): Promise<FileLink> {
    const { tokens, uploads } = this.#options;
    const signed = await tokens.sign({ tenantId, userId, keyId: key?.id ?? null, fileId }, seconds);
    const data = { expiresAt: new Date(signed.expiresAt).toISOString() };
    const entry = eventEntry(actor, { type: "file.signed", subject: `files/${fileId}`, data, before: null, after: data });
    await uploads.transact(tenantId, [entry]);
    return { url: `${http.gatewayUrl}${PATHS["FileLinks.content"].replace("{token}", signed.token)}`, token: signed.token, ...data };
  }

  async content({ token, ...wanted }: rest.FileLinksContentInput, { http }: Call) {
    const { tokens, uploads, gate, gateways, permissionsOf } = this.#options;
    const link = await tokens.read(token);
    if (link === null) throw new GatewayError("FORBIDDEN", "The link is invalid or has expired. Ask for a new one.");
    const { tenantId, userId, fileId } = link;
    await gateways.sync();
    gate.check(tenantId);
    const permissions = await permissionsOf(link);
    if (!permissions.includes("file:read")) throw new GatewayError("FORBIDDEN", "The signer of the link may no longer read the file.");
    const file = await uploads.find(tenantId, fileId, fileReader({ userId, may: (permission) => permissions.includes(permission) }));
    if (file === null) throw fileNotFound();
    return fileResponse(file, wanted, async (range) =>
      this.#whileActive(tenantId, await uploads.objects.open(tenantId, file.hash, { range, signal: http.closed })),
    );
  }

  /** Ends a download when its tenant is suspended. */
  async *#whileActive(tenantId: string, content: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const piece of content) {
      this.#options.gate.check(tenantId);
      yield piece;
    }
  }
}
