import { open } from "node:fs/promises";
import { text } from "node:stream/consumers";
import { canonicalAddress } from "../../../../packages/network/address-ranges.ts";
import type { Endpoint } from "../../../../packages/network/endpoint.ts";
import type { Connection } from "../../../../packages/network/tcp-sockets.ts";
import { startBySpawner } from "../runner/spawner.ts";

/** Port of a sandbox at which its runner receives DNS queries and the connections to other hosts. */
export const INTERCEPT_PORT = 53;
const OWN_ADDRESS = "198.18.0.1";

/**
 * Node.js cannot ask for the original destination of a connection, so the rules write it into the addresses of the accepted socket: the remote
 * address is the host, and the local one contains the port. They enforce nothing: the sandbox has no interface but its loopback.
 */
const RULES = `table inet sandbox {
  chain untracked { type filter hook output priority -300; ip saddr 127.0.0.1 ip daddr 127.0.0.1 notrack; }
  chain destination {
    type nat hook output priority -100
    ip daddr 127.0.0.0/8 return; ip daddr ${OWN_ADDRESS} return; ip6 daddr ::1 return
    meta l4proto tcp dnat ip to @th,0,32 & 0xffff | 0x7f350000 : ${INTERCEPT_PORT}
    meta l4proto tcp dnat ip6 to @th,0,128 & 0xffff${"0".repeat(24)} | 0xfd35${"0".repeat(28)} : ${INTERCEPT_PORT}
    udp dport 53 redirect
    drop
  }
  chain source {
    type nat hook postrouting priority 100
    ct status dnat meta l4proto tcp snat ip to ct original ip daddr
    ct status dnat meta l4proto tcp snat ip6 to ct original ip6 daddr
  }
}`;

/** The routes come last, because packets would circle without the rules. A kernel may lack IPv6. */
const SCRIPT = `echo 0 > /proc/sys/net/ipv4/ip_unprivileged_port_start
nft "$1"
{ echo address add ${OWN_ADDRESS}/32 dev lo; echo route add default dev lo src ${OWN_ADDRESS}
  if read -r line < /proc/net/if_inet6; then echo route add local ::/0 dev lo table main; fi; } | ip -batch -`;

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
    const args = [...namespaces, "/bin/sh", "-ec", SCRIPT, "sh", RULES];
    const env = { PATH: `/usr/sbin:/usr/bin:/sbin:/bin:${process.env["PATH"]}` };
    const program = await startBySpawner({ command: "nsenter", args, cwd: "/", env, shell: false, plainInput: "" });
    program.stdout.resume();
    const [output, { exitCode }] = await Promise.all([text(program.stderr), program.ended]);
    if (exitCode !== 0) throw new Error(output.split("\n", 1)[0]);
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
