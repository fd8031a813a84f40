import { ERROR_CODES } from "../../../generated/gateway/error-codes.ts";
import type { JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import type { FrameHandlers, Mutant } from "../mutant.ts";
import { changed, confusingIdentities, ignoringParameter, onAnswer, onServerFrame, onSocket } from "../tamper.ts";

/** Changes errors with a certain number. */
function errors(code: number, change: (error: JsonObject) => JsonObject): FrameHandlers {
  return {
    toClient: (frame) =>
      isObject(frame["error"]) && frame["error"]["code"] === code ? changed(frame, { error: change(frame["error"]) }) : frame,
  };
}

/** Servers that violate the requirements of `/acp`. */
export const ACP_MUTANTS: readonly Mutant[] = [
  onServerFrame({ name: "acp-other-version", rule: "ACP-INIT-1", about: "`initialize` returns the wrong version." }, (frame) =>
    isObject(frame["result"]) && frame["result"]["protocolVersion"] !== undefined
      ? changed(frame, { result: { ...frame["result"], protocolVersion: 2 } })
      : frame,
  ),
  confusingIdentities({ name: "acp-forged-token", rule: "ACP-AUTH-1", about: "Accepts a forged token." }, { forged: "owner" }),
  onSocket(
    { name: "acp-other-number", rule: "ACP-RPC-1", about: "An unknown method fails with the error number of invalid parameters." },
    () => errors(ERROR_CODES.METHOD_NOT_FOUND.rpcCode, (error) => changed(error, { code: ERROR_CODES.INVALID_MESSAGE.rpcCode })),
  ),
  onServerFrame({ name: "acp-id-as-text", rule: "ACP-RPC-2", about: "A response has the id of its call as a string." }, (frame) =>
    typeof frame["id"] === "number" ? changed(frame, { id: String(frame["id"]) }) : frame,
  ),
  onServerFrame({ name: "acp-no-stop-reason", rule: "ACP-SCHEMA-1", about: "A prompt is answered without a stop reason." }, (frame) =>
    isObject(frame["result"]) && frame["result"]["stopReason"] !== undefined ? changed(frame, { result: {} }) : frame,
  ),
  onSocket({ name: "acp-answers-early", rule: "ACP-PROMPT-1", about: "Responds to a prompt before sending its last update." }, () => {
    let held: JsonObject | null = null;
    return {
      toClient(frame) {
        if (frame["method"] === "session/update") {
          const before = held;
          held = frame;
          return before;
        }
        const late = held;
        if (late === null || frame["id"] === undefined) return frame;
        held = null;
        return [frame, late];
      },
    };
  }),
  onSocket({ name: "acp-no-replay", rule: "ACP-SESSION-2", about: "`session/load` replays nothing." }, () => {
    const loading = new Set<string>();
    return {
      toServer(frame) {
        if (frame["method"] === "session/load") loading.add(JSON.stringify(frame["id"]));
        return frame;
      },
      toClient(frame) {
        if (frame["method"] === "session/update" && loading.size > 0) return null;
        loading.delete(JSON.stringify(frame["id"]));
        return frame;
      },
    };
  }),
  onServerFrame({ name: "acp-other-title", rule: "ACP-SESSION-4", about: "Responds with a title that it has not stored." }, (frame) =>
    isObject(frame["result"]) && frame["result"]["title"] !== undefined ? changed(frame, { result: { title: "Other" } }) : frame,
  ),
  onServerFrame({ name: "acp-cancel-completes", rule: "ACP-CANCEL-1", about: "A cancelled prompt reports `end_turn`." }, (frame) =>
    isObject(frame["result"]) && frame["result"]["stopReason"] === "cancelled"
      ? changed(frame, { result: { ...frame["result"], stopReason: "end_turn" } })
      : frame,
  ),
  confusingIdentities(
    { name: "acp-foreign-session", rule: "ACP-TENANT-1", about: "Opens a session of another tenant." },
    { stranger: "owner" },
  ),
  confusingIdentities({ name: "acp-viewer-prompts", rule: "ACP-ROLE-1", about: "Does not check permissions." }, { viewer: "owner" }),
  ignoringParameter({ name: "config-cas-ignored", rule: "ACP-CONFIG-3", about: "`cas` is ignored." }, "config/set", "cas"),
  onSocket({ name: "config-missing-fails", rule: "ACP-CONFIG-2", about: "Reading a missing key fails with INTERNAL." }, () =>
    errors(ERROR_CODES.NOT_FOUND.rpcCode, (error) => changed(error, { code: ERROR_CODES.INTERNAL.rpcCode, data: { code: "INTERNAL" } })),
  ),
  onServerFrame({ name: "config-version-stays", rule: "ACP-CONFIG-1", about: "The version of a key is always 1." }, (frame) =>
    isObject(frame["result"]) && typeof frame["result"]["version"] === "number" && frame["result"]["value"] === undefined
      ? changed(frame, { result: { ...frame["result"], version: 1 } })
      : frame,
  ),
  ignoringParameter(
    { name: "config-prefix-ignored", rule: "ACP-CONFIG-4", about: "`config/list` ignores `prefix`." },
    "config/list",
    "prefix",
  ),
  onSocket({ name: "config-update-lost", rule: "ACP-CONFIG-6", about: "Omits one update." }, () => {
    let updates = 0;
    return {
      toClient(frame) {
        if (frame["method"] !== "config/update") return frame;
        updates += 1;
        return updates === 2 ? null : frame;
      },
    };
  }),
  confusingIdentities(
    { name: "config-shared", rule: "ACP-CONFIG-7", about: "Two tenants share their configuration." },
    { stranger: "owner" },
  ),
  confusingIdentities(
    { name: "config-anyone-manages", rule: "ACP-CONFIG-8", about: "Any role can write the tenant's settings." },
    { member: "owner", viewer: "owner" },
  ),
  ignoringParameter({ name: "config-expiry-ignored", rule: "ACP-CONFIG-10", about: "Entries do not expire." }, "config/set", "expiresAt"),
  onAnswer({ name: "acp-any-folder", rule: "ACP-PROJECT-1", about: "Every session with a folder works in place." }, (_request, answer) =>
    isObject(answer.body) && answer.body["cwd"] !== undefined ? { ...answer, body: { ...answer.body, inPlace: true } } : answer,
  ),
];
