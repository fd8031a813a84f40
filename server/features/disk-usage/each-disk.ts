import type { ModuleContext } from "../../core/modules/module.ts";

/** Time for which a gateway has to respond, in ms. */
const RESPONSE_MS = 5000;

/** Defines a question about `Layout.files`. Its function returns an answer for each such folder; null for a gateway that gives none. */
export function onEachDisk<Request, Result>(
  { storage, gateways }: Pick<ModuleContext, "storage" | "gateways">,
  name: string,
  answer: (request: Request) => Promise<Result>,
): (request: Request) => Promise<(Result | null)[]> {
  gateways.serve(name, answer);
  return (request) => {
    const { others } = storage.files.onOtherDisks(gateways);
    const asked = others.map((peer) => gateways.call<Result>(peer, name, request, AbortSignal.timeout(RESPONSE_MS)).catch(() => null));
    return Promise.all([answer(request), ...asked]);
  };
}
