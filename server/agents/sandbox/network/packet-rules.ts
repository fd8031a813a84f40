import { open } from "node:fs/promises";
import { text } from "node:stream/consumers";
import { canonicalAddress } from "../../../../packages/network/address-ranges.ts";
import type { Endpoint } from "../../../../packages/network/endpoint.ts";
import type { Connection } from "../../../../packages/network/tcp-sockets.ts";
import { startBySpawner } from "../runner/spawner.ts";
import {
  ACCEPT,
  DROP,
  defaultRoute,
  type Family,
  fromOriginalDestination,
  IPV4,
  IPV6,
  IS_TCP,
  isTo,
  loopbackAddress,
  type NetlinkRequest,
  natTable,
  redirect,
} from "./netlink.ts";

/** Port of a sandbox at which its runner receives DNS queries and the connections to other hosts. */
export const INTERCEPT_PORT = 53;
const OWN_ADDRESS = [198, 18, 0, 1];

/**
 * Node.js cannot open a netlink socket. This script sends each request, and prints a dot if the kernel has accepted it. Like Docker, it lets
 * programs listen on every port.
 */
const SEND = `open(F, ">", "/proc/sys/net/ipv4/ip_unprivileged_port_start") && syswrite(F, "0") or die "setting ports: $!\\n";
while (($protocol, $hex) = splice(@ARGV, 0, 2)) {
  socket(S, 16, 3, $protocol) && send(S, pack("H*", $hex), 0) or die "netlink: $!\\n";
  if (defined recv(S, $error, 20, 0x40)) { $! = -unpack("x16 l", $error); die "NAT of nftables: $!\\n" }
  print ".";
}`;

/**
 * Node.js cannot ask for the original destination of a connection, so the rules write it into the addresses of the accepted socket: the remote
 * address is the host, and the local one contains the port. They enforce nothing: the sandbox has no interface but its loopback.
 *
 * @param own prefixes of the addresses that stay inside
 * @param prefix the two bytes before the port
 */
function interception(family: Family, own: number[][], prefix: number[]): NetlinkRequest[] {
  const output = [...own.map((one) => [...isTo(family, one), ...ACCEPT]), [...IS_TCP, ...redirect(family, prefix, INTERCEPT_PORT)], DROP];
  const postrouting = [[...isTo(family, prefix), ...fromOriginalDestination(family)]];
  return [natTable(family, { output, postrouting }), defaultRoute(family)];
}

const REQUIRED = [...interception(IPV4, [[127], OWN_ADDRESS], [127, 53]), loopbackAddress(OWN_ADDRESS)];
/** A kernel may lack IPv6. */
const OPTIONAL = interception(IPV6, [[...Buffer.alloc(15), 1]], [0xfd, 0x35]);

/**
 * Leads the outgoing connections of a sandbox to `INTERCEPT_PORT`.
 *
 * @param pid ID of bubblewrap's child, while it is still in the user namespace that owns its network. Programs have no rights in that one.
 * @param release lets it continue
 * @throws Error with the cause, such as a missing program
 */
export async function installPacketRules(pid: number, release: () => void): Promise<void> {
  const owner = await open(`/proc/${pid}/ns/user`);
  try {
    release();
    const namespaces = [`--user=/proc/${process.pid}/fd/${owner.fd}`, `--net=/proc/${pid}/ns/net`, "--preserve-credentials"];
    const requests = [...REQUIRED, ...OPTIONAL].flatMap(({ protocol, messages }) => [String(protocol), messages.toString("hex")]);
    const args = [...namespaces, "perl", "-e", SEND, ...requests];
    const env = { PATH: `/usr/bin:/bin:${process.env["PATH"]}` };
    const program = await startBySpawner({ command: "nsenter", args, cwd: "/", env, shell: false, isPlain: true }).catch(
      (error: NodeJS.ErrnoException) => {
        throw new Error(`nsenter cannot be started (${error.code})`);
      },
    );
    const [accepted, failure] = await Promise.all([text(program.stdout), text(program.stderr)]);
    if (accepted.length < REQUIRED.length) throw new Error(failure.trim());
  } finally {
    await owner.close();
  }
}

/** Returns the address and port that a program has asked for; null if it has connected to `INTERCEPT_PORT` itself. Pure. */
export function originalDestination({ localAddress = "", remoteAddress = "" }: Partial<Connection>): Endpoint | null {
  const [, high, low, hex] = /^(?:::ffff:)?127\.53\.(\d+)\.(\d+)$|^fd35:(\w+)::$/.exec(localAddress) ?? [];
  const port = hex === undefined ? Number(high) * 256 + Number(low) : Number.parseInt(hex, 16);
  const host = canonicalAddress(remoteAddress);
  return host !== null && port >= 1 && port <= 0xffff ? { host, port } : null;
}
