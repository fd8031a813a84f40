import { io } from "socket.io-client";

/*
 * A chat client as programs for the `dialogue:*` events are written: it names itself, uses no acknowledgements, and waits for events. It
 * sends its lines once its standard input ends, and prints all messages when it has the given number.
 *
 * node chat-client.ts URL NAME TRANSPORT LINES TOTAL
 */

const [, , url = "", userId = "", transport = "", lines = "", total = ""] = process.argv;
const socket = io(url, { auth: { userId }, transports: [transport] });
const messages: unknown[] = [];
let ownId = "";

socket.on("dialogue:connected", (connected: { userId: string }) => {
  ownId = connected.userId;
  socket.emit("dialogue:join", { roomId: "chat" });
});
socket.on("dialogue:joined", () => {
  socket.emit("dialogue:subscribe", { roomId: "chat", eventName: "message" });
  process.stdout.write(`${ownId}\n`);
});
socket.on("dialogue:event", ({ from, data }: { from: string; data: { text: string } }) => {
  if (messages.push([from, data.text]) < Number(total)) return;
  process.stdout.write(`${JSON.stringify(messages)}\n`);
  socket.disconnect();
});
for (const failure of ["dialogue:error", "connect_error"]) {
  socket.on(failure, ({ message }: { message: string }) => {
    throw new Error(message);
  });
}
process.stdin.resume().on("end", () => {
  for (let line = 1; line <= Number(lines); line++) {
    socket.emit("dialogue:trigger", { roomId: "chat", event: "message", data: { text: `${userId} ${line}` } });
  }
});
