import { onTestFinished } from "vitest";
import { useGateway } from "../../server/test/fixtures/shared-gateway.ts";

let current: Promise<{ readonly url: string }> | undefined;

/** Returns the worker's gateway, with a tenant that is the same for all calls of one test. */
export function gatewayOfTest(): Promise<{ readonly url: string }> {
  if (current === undefined) {
    current = useGateway();
    onTestFinished(() => {
      current = undefined;
    });
  }
  return current;
}
