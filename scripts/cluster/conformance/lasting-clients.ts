/*
 * A lasting client is a check whose connections must not be closed by a replacement. The balancer knows it by its loopback address: the
 * suite gives each check one from 127.0.0.0/16.
 */

const USUAL_ADDRESS_PREFIX = "127.0.";
const LASTING_ADDRESS_PREFIX = "127.1.";
/** The generated negative checks, which take long, use no address of their own. */
const DEFAULT_ADDRESS = "127.0.0.1";

/** Returns the address of a lasting client in place of the usual one. */
export function toLasting(address: string | undefined): string | undefined {
  return address?.replace(USUAL_ADDRESS_PREFIX, LASTING_ADDRESS_PREFIX);
}

export function isLasting(address: string | undefined): boolean {
  return address === DEFAULT_ADDRESS || (address?.startsWith(LASTING_ADDRESS_PREFIX) ?? false);
}
