import type { SkippedPath } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { abbreviatedPaths } from "../git-commands.ts";

const ADVICE = "Make that change in a session of the submodule's repository, or ask the agent to undo it.";

/** Rejects work whose checkpoint lacks edits in submodules, because only a part of it would arrive. Pure. @throws GatewayError */
export function expectNoSubmoduleEdits(skipped: readonly SkippedPath[]): void {
  const paths = skipped.filter(({ reason }) => reason === "submodule").map(({ path }) => path);
  if (paths.length > 0) throw rejection(`Uncommitted changes in a submodule cannot be delivered: ${abbreviatedPaths(paths)}. ${ADVICE}`);
}

function rejection(message: string): GatewayError {
  return new GatewayError("INVALID_STATE", safeMessage(message));
}
