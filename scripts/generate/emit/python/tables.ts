import type { ProtocolModel, TableEntry } from "@diminuendo/typespec-protocol/model";
import { specFiles } from "../source-file.ts";
import { docString, INDENT, listed, pythonLiteral, pythonModule } from "./source.ts";

/** Emits the error codes with their properties. */
export function emitPythonErrorCodes(protocol: ProtocolModel): string {
  const { errorCodes } = protocol;
  const rows = errorCodes.map(
    ({ name, status, rpcCode, retryable, outcomeUnknown }) =>
      `${pythonLiteral(name)}: ErrorCodeFacts(${status}, ${pythonLiteral(rpcCode)}, ${pythonLiteral(retryable)}, ${pythonLiteral(outcomeUnknown)})`,
  );
  // If several codes share a number, the first one is the most general.
  const byNumber = new Map<number, string>();
  for (const { name, rpcCode } of errorCodes) if (rpcCode !== null && !byNumber.has(rpcCode)) byNumber.set(rpcCode, name);
  return pythonModule(
    specFiles(protocol, "spec/common/errors.tsp"),
    `Error codes and their properties.\n\n${errorCodes.map(({ name, doc }) => `- \`${name}\`: ${doc.split("\n").join("\n  ")}`).join("\n")}`,
    ["from collections.abc import Mapping", "from dataclasses import dataclass"],
    `@dataclass(frozen=True)
class ErrorCodeFacts:
    """Properties of an error code."""

    status: int
    """HTTP status of the response."""
    rpc_code: int | None
    """JSON-RPC error number. Several codes can share one."""
    retryable: bool
    """True if the same request may succeed later."""
    outcome_unknown: bool
    """True if a write that failed with this code may have taken effect, or may still do so."""`,
    `ERROR_CODES: Mapping[str, ErrorCodeFacts] = ${listed("{", rows, "}")}`,
    `BY_RPC_CODE: Mapping[int, str] = ${listed(
      "{",
      [...byNumber].map(([code, name]) => `${code}: ${pythonLiteral(name)}`),
      "}",
    )}\n${docString("Code for a JSON-RPC error number, used if the error has no `data.code`.")}`,
  );
}

/** Emits the close codes with their reconnect policy. */
export function emitPythonCloseCodes(protocol: ProtocolModel): string {
  const { closeCodes } = protocol;
  return pythonModule(
    specFiles(protocol, "spec/common/errors.tsp"),
    "WebSocket close codes.",
    ["from collections.abc import Mapping", "from typing import Final, Literal, TypeAlias"],
    ...constants(closeCodes.map(({ code, ...entry }) => ({ ...entry, value: code }))),
    `Reconnect: TypeAlias = Literal["at-once", "later", "never"]\n${docString("Time at which a disconnected client may reconnect.")}`,
    `RECONNECT: Mapping[int, Reconnect] = ${listed(
      "{",
      closeCodes.map(({ code, reconnect }) => `${code}: ${pythonLiteral(reconnect)}`),
      "}",
    )}\n${docString("Reconnect policy by close code. Codes that are not listed come from an intermediary: reconnect.")}`,
  );
}

/** Emits the limits by name. */
export function emitPythonLimits(protocol: ProtocolModel): string {
  const entries = protocol.limits.map(({ name, doc, value, unit }) => ({ name: constantCase(name), doc: `${doc} In ${unit}.`, value }));
  return pythonModule(
    specFiles(protocol, "spec/common/limits.tsp"),
    "Limits of the protocol.",
    ["from typing import Final"],
    ...constants(entries),
  );
}

/** Emits the paths of the WebSockets and the versions of the protocol. */
export function emitPythonSockets(protocol: ProtocolModel): string {
  const { version, supportedVersions, subprotocolPrefix } = protocol;
  return pythonModule(
    specFiles(protocol, "spec/main.tsp"),
    "Paths of the WebSockets, and versions of the protocol.",
    ["from typing import Final"],
    ...constants(protocol.sockets.map(({ name, doc, path }) => ({ name: `${name.toUpperCase()}_PATH`, doc, value: path }))),
    `PROTOCOL_VERSION: Final = ${version}`,
    `SUPPORTED_VERSIONS: Final = (${supportedVersions.join(", ")},)`,
    `SUBPROTOCOL_PREFIX: Final = ${pythonLiteral(subprotocolPrefix)}`,
  );
}

/** Emits the roles and their permissions. */
export function emitPythonPermissions(protocol: ProtocolModel): string {
  const { roles, permissions } = protocol;
  const rows = roles.map(
    ({ name, permissions: held }) =>
      `${pythonLiteral(name)}: ${listed("frozenset(", [listed("{", held.map(pythonLiteral), "}", INDENT + INDENT)], ")", INDENT)}`,
  );
  return pythonModule(
    "spec/common/permissions.tsp",
    `Roles and their permissions.\n\n${permissions.map(({ value, doc }) => `- \`${value}\`: ${doc.split("\n").join("\n  ")}`).join("\n")}`,
    ["from collections.abc import Mapping", "from typing import Final", "", "from .types import Permission, Role"],
    `ROLES: Final[tuple[Role, ...]] = ${listed(
      "(",
      roles.map(({ name }) => pythonLiteral(name)),
      ")",
    )}\n${docString("All roles, from the most to the least privileged.")}`,
    `PERMISSIONS_OF: Mapping[Role, frozenset[Permission]] = ${listed("{", rows, "}")}`,
  );
}

function constants(entries: readonly (TableEntry & { value: string | number })[]): string[] {
  return [entries.map(({ name, doc, value }) => `${name}: Final = ${pythonLiteral(value)}\n${docString(doc)}`).join("\n")];
}

/** Converts a name to a constant: `frameBytes` → `FRAME_BYTES`. */
function constantCase(name: string): string {
  return name.replace(/([a-z0-9])([A-Z])/g, "$1_$2").toUpperCase();
}
