import { asFields, type Fields } from "./rpc-message.ts";

/** Values that the bridge adds to the editor's calls. */
export interface CallAdditions {
  /** Agent of sessions for which the editor specifies none; null for the gateway's default. */
  readonly agentType: string | null;
  /** Returns the bridge's own token; null if it has none. */
  readonly token: () => string | null;
  /** Returns a new unique ID for a turn. */
  readonly newTurnId: () => string;
  /** Returns the identity of a folder of this machine; null if there is no such folder. */
  readonly folderIdOf?: ((path: string) => string | null) | undefined;
}

/**
 * Adds parameters to a call that the editor does not know. Keeps existing ones unless they are null. Pure, except for the given
 * functions.
 */
export function addFields(method: string, params: unknown, { agentType, token, newTurnId, folderIdOf }: CallAdditions): unknown {
  switch (method) {
    case "session/new": {
      const { cwd } = asFields(params);
      const folderId = typeof cwd === "string" ? folderIdOf?.(cwd) : null;
      const withAgent = agentType === null ? params : withMeta(params, { agentType });
      return folderId ? withMeta(withAgent, { folderId }) : withAgent;
    }
    case "session/prompt":
      // The gateway recognizes a repeated prompt by it.
      return withMeta(params, { clientTurnId: newTurnId() });
    case "authenticate": {
      const own = asFields(params)["methodId"] === TOKEN_METHOD ? token() : null;
      return own === null ? params : withMeta(params, { token: own });
    }
    default:
      return params;
  }
}

/** Authentication method that uses a token. */
const TOKEN_METHOD = "token";

/** Adds fields to `_meta`. Leaves invalid parameters for the gateway to reject. */
function withMeta(params: unknown, additions: Fields): unknown {
  if (typeof params !== "object" || params === null || Array.isArray(params)) return params;
  const meta = { ...asFields((params as Fields)["_meta"]) };
  for (const [name, value] of Object.entries(additions)) meta[name] ??= value;
  return { ...params, _meta: meta };
}
