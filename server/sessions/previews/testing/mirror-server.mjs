import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { WebSocketServer } from "ws";

/* A server for previews. It answers with the request that it has received, and `/stream` with a response that never ends. */

const server = createServer(async (request, response) => {
  if (request.url === "/stream") return void response.write("first");
  const cookies = ["__Host-preview=planted; Path=/; Secure", "theme=dark; Domain=previews.example; Path=/"];
  response.writeHead(200, { location: `http://localhost:${server.address().port}/next`, "set-cookie": cookies });
  response.end(JSON.stringify({ url: request.url, headers: request.headers, body: await text(request) }));
});
new WebSocketServer({ server }).on("connection", (socket, { headers }) => socket.send(JSON.stringify(headers)));
server.listen(0, "127.0.0.1");
