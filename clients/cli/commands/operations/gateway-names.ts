import type { GatewayReference } from "#sdk";

/** Minimum length of the prefix of an ID, so that a slip does not name a gateway. */
const ID_LENGTH = 4;

/** Returns the gateways that a text names: by their name, else by their host name, else by a prefix of their ID. Pure. */
export function gatewaysNamed<Gateway extends GatewayReference>(gateways: readonly Gateway[], text: string): Gateway[] {
  const rules: ((gateway: Gateway) => boolean)[] = [
    ({ name }) => name === text,
    ({ name }) => name.replace(/:\d+$/, "") === text,
    ({ id }) => text.length >= ID_LENGTH && id.startsWith(text.toLowerCase()),
  ];
  return rules.map((rule) => gateways.filter(rule)).find((found) => found.length > 0) ?? [];
}
