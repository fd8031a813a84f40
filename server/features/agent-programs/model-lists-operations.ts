import type * as rest from "../../../generated/gateway/operations.ts";
import type { ModelListRequest } from "../../../generated/gateway/types.ts";
import { providerAddress } from "../../agents/model/providers/providers.ts";
import type { Call } from "../../core/request/call.ts";
import { type GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { HostNotPermittedError, restrictedFetch } from "../../core/security/restricted-fetch.ts";
import { SealedSecretError } from "../../core/security/sealed-secrets.ts";
import { isHeader } from "../../core/util/http-headers.ts";
import type { Credentials } from "../credentials/credentials.ts";

/** Time for all pages of a list, in ms. */
const LIST_MS = 15_000;
const MAX_PAGE_BYTES = 8 * 1024 * 1024;

export interface ModelListsOptions {
  /** Private addresses and ranges in which providers may be. */
  readonly networks: readonly string[];
  readonly credentials: Pick<Credentials, "find">;
}

/** `/api/v1/model-lists` */
export class ModelListsOperations implements rest.ModelListsOperations<Call> {
  readonly #credentials: ModelListsOptions["credentials"];
  readonly #fetch: typeof fetch;

  constructor({ networks, credentials }: ModelListsOptions) {
    this.#credentials = credentials;
    this.#fetch = restrictedFetch(networks, undefined, { timeoutMs: LIST_MS, maxBytes: MAX_PAGE_BYTES });
  }

  async create({ body }: rest.ModelListsCreateInput, { membership }: Call) {
    if (!URL.canParse(providerAddress(body).url)) throw rejection("/url", `The provider ${body.api} requires a valid URL.`);
    const keyField = body.credential === undefined ? "/apiKey" : "/credential";
    const key = await this.#keyOf(membership.tenantId, body);
    if (key !== null && !isHeader("key", key)) throw rejection(keyField, "The key has a character that HTTP does not allow.");
    const { listModels, ModelListError } = await import("../../agents/model/providers/model-list.ts");
    const signal = AbortSignal.timeout(LIST_MS);
    try {
      return { status: 200, body: await listModels(body, key, (url, init) => this.#fetch(url, { ...init, signal })) } as const;
    } catch (error) {
      if (error instanceof ModelListError) throw rejection(error.isKeyRejected ? keyField : "/url", error.message);
      throw rejection("/url", signal.aborted ? `The provider did not answer within ${LIST_MS / 1000} seconds.` : failureCause(error));
    }
  }

  /** Never reads the gateway's environment, because the caller chooses the URL that receives the key. */
  async #keyOf(tenantId: string, { apiKey, credential }: ModelListRequest): Promise<string | null> {
    if (credential === undefined) return apiKey ?? null;
    if (apiKey !== undefined) throw rejection("/credential", "Send either apiKey or credential.");
    const key = await this.#credentials.find(tenantId, credential).catch((error: unknown) => {
      throw error instanceof SealedSecretError ? rejection("/credential", error.message) : error;
    });
    if (key === null) throw rejection("/credential", `The credential ${credential} does not exist.`);
    return key;
  }
}

function rejection(path: string, message: string): GatewayError {
  return invalidField(path, message, message);
}

function failureCause(error: unknown): string {
  if (error instanceof HostNotPermittedError) return `${error.message} The operator can permit the network with INTEGRATION_NETWORKS.`;
  const code = error instanceof Error && "code" in error && typeof error.code === "string" ? error.code : null;
  return code === null
    ? `The answer of the provider is invalid, or exceeds ${MAX_PAGE_BYTES} bytes. Check the URL.`
    : `The provider cannot be reached (${code}). Check the URL, and that its server is running.`;
}
