import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";

/*
 * Agent for tests of sign-ins, with a method for each kind that real agents have. It is signed in once the file in SIGN_IN_FILE exists,
 * by default in its home. It answers prompts with the code of its sign-in and with its key. It does not use the SDK, because it mixes text with its messages.
 */

const FILE = process.env["SIGN_IN_FILE"] ?? join(homedir(), ".sign-in-agent/account.json");
const LINK = "https://provider.example/authorize?state=1";
const METHODS = [
  { id: "terminal", name: "Subscription", type: "terminal", args: ["--login"] },
  { id: "device", name: "Device code" },
  { id: "printed", name: "Printed link" },
];

const isLogin = process.argv.includes("--login");
const wasSignedIn = existsSync(FILE);
const key = process.env["OPENAI_API_KEY"] ?? "";
const send = (message: object) => process.stdout.write(`${JSON.stringify({ jsonrpc: "2.0", ...message })}\n`);
const askForCode = () => process.stdout.write(`\x1b[2JVisit: ${LINK}\nPaste code here > `);
let authenticateId: unknown;

function takeCode(code: string): void {
  if (!code.startsWith("right-")) {
    process.stderr.write(`Invalid code ${code}.\n`);
    return;
  }
  mkdirSync(dirname(FILE), { recursive: true });
  if (code !== "right-but-not-stored") writeFileSync(FILE, JSON.stringify({ code, access_token: "token-of-the-sign-in" }));
  if (isLogin) process.exit(0);
  send({ id: authenticateId, result: {} });
}

function take({ id, method, params }: { id: unknown; method?: string; params?: { methodId?: string } }): void {
  if (method === "initialize") {
    send({ id, result: { protocolVersion: 1, authMethods: METHODS } });
    const authStatus = wasSignedIn ? { kind: "account", label: "Pro", account: { email: "ada@example.com" } } : { kind: "none" };
    send({ method: "_auth/status_update", params: { authStatus } });
  } else if (method === "session/new") {
    send({ id, result: { sessionId: "one" } });
  } else if (method === "session/prompt") {
    if (!wasSignedIn && key === "") return void send({ id, error: { code: -32000, message: "Authentication required" } });
    // The gateway would redact the whole key.
    const text = `key: ${key.slice(-3)}, account: ${wasSignedIn ? readFileSync(FILE, "utf8") : ""}`;
    send({
      method: "session/update",
      params: { sessionId: "one", update: { sessionUpdate: "agent_message_chunk", content: { type: "text", text } } },
    });
    send({ id, result: { stopReason: "end_turn" } });
  } else if (method === "authenticate" && params?.methodId === "device") {
    const elicitation = { mode: "url", requestId: id, elicitationId: "one", url: LINK, message: "Enter this code: ABCD-1234" };
    send({ id: "link", method: "elicitation/create", params: elicitation });
  } else if (method === "authenticate") {
    authenticateId = id;
    askForCode();
  }
}

if (isLogin) askForCode();
for await (const line of createInterface({ input: process.stdin })) {
  if (line.startsWith("{")) take(JSON.parse(line));
  else takeCode(line);
}
