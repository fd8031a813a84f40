import { expect, test } from "vitest";
import { isOwnPort, localListeners, userOfPeer } from "./tcp-sockets.ts";

const MAPPED = "0000000000000000FFFF00000100007F";
const IPV6 = "00000000000000000000000001000000";
const line = (local: string, remote: string, userId: number, inode = 7, state = "01") =>
  `  1: ${local} ${remote} ${state} 00000000:00000000 00:00000000 00000000 ${userId} 0 ${inode} 1\n`;
const from = (remotePort: number, address = "127.0.0.1") => ({ localAddress: address, localPort: 16, remoteAddress: address, remotePort });

test("the user of a connection is that of the open socket with both of its ends", () => {
  const table = [
    line("0200007F:0001", "0100007F:0010", 500),
    line("0100007F:0001", "0100007F:0011", 500),
    line("0100007F:0010", "0100007F:0001", 500),
    line("0100007F:0001", "0100007F:0010", 501),
    line(`${MAPPED}:0002`, `${MAPPED}:0010`, 502),
    line(`${IPV6}:0002`, `${IPV6}:0010`, 503),
    line("0100007F:0003", "0100007F:0010", 0, 0, "05"),
  ].join("");
  expect([from(1), from(2), from(2, "::1"), from(3), from(4)].map((each) => userOfPeer(table, each))).toEqual([501, 502, 503, null, null]);
  expect(userOfPeer("", from(1))).toBeNull();
});

test("the output of lsof on macOS gives listeners and users", () => {
  const table =
    `p70 u501 f5 tIPv6 n*:3000 TST=LISTEN TQR=0 f6 tIPv4 n10.0.0.7:3001 TST=LISTEN f7 tIPv4 n*:3002 TST=CLOSED f8 tIPv4 n*:* TST=CLOSED
    p71 u502 f3 tIPv6 n[::1]:5173 TST=LISTEN f4 tIPv4 n127.0.0.1:1->127.0.0.1:16 TST=ESTABLISHED f5 tIPv6 n[::127.0.0.1]:2->[::127.0.0.1]:16
  `.replace(/\s+/g, "\n");
  expect(localListeners(table)).toMatchObject([
    { processId: 70, address: "::", port: 3000 },
    { processId: 71, address: "::1", port: 5173 },
  ]);
  expect([1, 2, 3].map((port) => userOfPeer(table, from(port)))).toEqual([502, 502, null]);
});

test("a port is the user's own only if no other user listens on it", () => {
  const userId = process.geteuid?.() ?? 0;
  const own = line("0100007F:0010", "00000000:0000", userId, 7, "0A");
  const other = line(`${IPV6}:0010`, `${"0".repeat(32)}:0000`, userId + 1, 8, "0A");
  expect([own, own + other, other, ""].map((table) => isOwnPort(table, 16))).toEqual([true, false, false, false]);
});
