import * as validators from "../../../generated/gateway/config-validators.js";
import type { AcpAuthenticateMeta, AcpNewSessionMeta, AcpPromptMeta, AcpResumeMeta } from "../../../generated/gateway/types.ts";
import { explain, type Validator } from "../../../generated/runtime/validation.ts";
import { validateExact } from "../../../packages/json/exact-json.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { isRecord } from "../../core/util/objects.ts";

/* Validation of client messages and their `_meta` field. */

/** Maximum number of validation errors in a response. */
const MAX_DETAILS = 20;

/** @throws GatewayError INVALID_MESSAGE */
export function newSessionMeta(meta: unknown): AcpNewSessionMeta & Required<Pick<AcpNewSessionMeta, "name">> {
  return checked(validators.AcpNewSessionMeta, meta);
}

/** @throws GatewayError INVALID_MESSAGE */
export function resumeMeta(meta: unknown): AcpResumeMeta {
  return checked(validators.AcpResumeMeta, meta);
}

/** @throws GatewayError INVALID_MESSAGE */
export function promptMeta(meta: unknown): AcpPromptMeta {
  return checked(validators.AcpPromptMeta, meta);
}

/** @throws GatewayError INVALID_MESSAGE */
export function authenticateMeta(meta: unknown): AcpAuthenticateMeta {
  return checked(validators.AcpAuthenticateMeta, meta);
}

/** Treats null and other non-objects as empty. Validates a copy, because validators fill in defaults. */
function checked<Meta>(validate: Validator, meta: unknown): Meta {
  const value = isRecord(meta) ? { ...meta } : {};
  checkParams(validate, value, "/_meta");
  return value as Meta;
}

/** Validates the parameters of a method, or their part at a JSON Pointer, and adds defaults. @throws GatewayError INVALID_MESSAGE */
export function checkParams(validate: Validator, value: object, at = ""): void {
  if (validateExact(validate, value)) return;
  const details = explain(validate.errors).map(({ path, message }) => ({ path: at + path, message }));
  throw new GatewayError("INVALID_MESSAGE", "The parameters do not match the schema of the method.", {
    details: details.slice(0, MAX_DETAILS),
  });
}
