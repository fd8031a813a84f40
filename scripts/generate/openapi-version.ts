import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import release from "../../package.json" with { type: "json" };
import type { OpenApi } from "./openapi.ts";

/** Gives a document the version of the release. That of the protocol stays the same when an API grows, so it cannot identify a document. */
export function withReleaseVersion(openapi: OpenApi, protocol: ProtocolModel): OpenApi {
  return { ...openapi, info: { ...openapi.info, version: release.version, "x-protocol-version": protocol.version } };
}
