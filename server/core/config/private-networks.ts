import { isAddressRange } from "../../../packages/network/address-ranges.ts";
import type { VariableName } from "./variable-definitions.ts";
import { list, type Variables } from "./variables.ts";

const LOOPBACK_RANGES = ["127.0.0.0/8", "::1"];

/** Reads the private addresses and ranges that the gateway may contact for one purpose. Dev mode adds loopback. */
export function readPrivateNetworks(env: Variables, name: VariableName, devMode: boolean, problems: string[]): readonly string[] {
  const networks = list(env, name);
  if (!networks.every(isAddressRange)) problems.push(`${name}: must be a comma-separated list of addresses and ranges, like 10.0.0.0/8.`);
  return devMode ? [...networks, ...LOOPBACK_RANGES] : networks;
}
