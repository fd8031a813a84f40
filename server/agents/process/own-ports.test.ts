import { expect, test } from "vitest";
import { OwnPorts, type PortSource } from "./own-ports.ts";

test("descriptors are searched only when a new socket listens", async () => {
  let listening = [1, 2];
  let searches = 0;
  const ports = new OwnPorts({
    socketTable: async () => listening.map((n) => `0: 0100007F:000${n} 00000000:0000 0A 0:0 0:0 0 1000 0 ${n}`).join("\n"),
    ownSockets: async (sockets) => {
      searches++;
      return sockets.map(({ id }) => id).filter((id) => id !== "2");
    },
    connect: () => Promise.reject(new Error("unused")),
  });
  expect([await ports.list(), await ports.list(), searches]).toEqual([[1], [1], 1]);
  listening = [2];
  expect([await ports.list(), searches]).toEqual([[], 1]);
  listening = [2, 3];
  expect([await ports.list(), searches]).toEqual([[3], 2]);
});

test("sessions that share a table of sockets parse it once", async () => {
  const parsed = new Set<unknown>();
  const source: PortSource = {
    socketTable: async () => "0: 0100007F:0007 00000000:0000 0A 0:0 0:0 0 1000 0 7",
    ownSockets: async ([socket]) => {
      parsed.add(socket);
      return ["7"];
    },
    connect: () => Promise.reject(new Error("unused")),
  };
  expect([await new OwnPorts(source).list(), await new OwnPorts(source).list(), parsed.size]).toEqual([[7], [7], 1]);
});
