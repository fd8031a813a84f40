const PATTERN = /^(?:[A-Za-z0-9._-]+|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}$/;

/** Whether a value is an address in the form `host:port`, with IPv6 addresses in brackets. */
export function isAddress(address: unknown): address is string {
  // URLs exclude some hosts, such as 256.0.0.1, and ports above 65535.
  return typeof address === "string" && PATTERN.test(address) && URL.canParse(`ws://${address}`);
}

/** Returns a node's address as `host:port`. Also accepts it after `http://` or `https://`. @throws TypeError */
export function readAddress(given: string): string {
  const address = given.replace(/^https?:\/\//, "").replace(/\/$/, "");
  if (!isAddress(address))
    throw new TypeError(`Invalid node address: ${JSON.stringify(given)}. Use host:port, for example 127.0.0.1:4100.`);
  return address;
}
