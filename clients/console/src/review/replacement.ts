import { useState } from "preact/hooks";
import { GatewayError } from "#sdk";

interface Replacement {
  /** Whether the last attempt found commits on the branch, which the next one replaces. */
  readonly isNeeded: boolean;
  /** Runs a request with the field `replaces` once the person was warned. Returns null if they have to confirm first. */
  readonly send: <Result>(request: (fields: { replaces?: string }) => Promise<Result>) => Promise<Result | null>;
}

/** Tracks the commit of a branch that a push or a delivery would replace. */
export function useReplacement(): Replacement {
  const [replaces, setReplaces] = useState<string>();
  const send: Replacement["send"] = async (request) => {
    try {
      return await request(replaces === undefined ? {} : { replaces });
    } catch (error) {
      const details = error instanceof GatewayError && error.code === "CONFLICT" ? error.details : [];
      const commit = details.find(({ path }) => path.endsWith("/replaces"))?.message.match(/\b[0-9a-f]{40}\b/)?.[0];
      if (commit === undefined || commit === replaces) throw error;
      setReplaces(commit);
      return null;
    }
  };
  return { isNeeded: replaces !== undefined, send };
}
