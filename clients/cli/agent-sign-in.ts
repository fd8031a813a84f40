import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";
import type { AgentSignIn, RestClient } from "#sdk";
import { harmless } from "./style.ts";

const SIGN_IN_POLL_MS = 500;

/** Formats what a person has to do; empty if there is nothing. Pure. */
export function signInInstructions({ url, message, methods, methodId }: AgentSignIn): string {
  if (url === undefined) return "";
  const others = methods.flatMap((method) => (method.methodId === methodId ? [] : `--method ${method.methodId} (${method.name})`));
  const lines = [...(others.length === 0 ? [] : [`Other methods: ${others.join(", ")}`]), "Open this link:", `  ${url}`, message ?? ""];
  return `${harmless(lines.join("\n").trimEnd())}\n`;
}

/** Shows a sign-in until it has ended, and passes the lines of standard input on as codes. Ctrl-C cancels it. */
export async function followSignIn(
  agentSignIns: RestClient["agentSignIns" | "personalSignIns"],
  started: AgentSignIn,
): Promise<AgentSignIn> {
  const signInId = started.id;
  const codes: string[] = [];
  let isInterrupted = false;
  const interrupt = () => {
    isInterrupted = true;
  };
  process.once("SIGINT", interrupt).once("SIGTERM", interrupt);
  const input = createInterface({ input: process.stdin, terminal: false }).on("line", (line) => {
    if (line.trim() !== "") codes.push(line.trim());
  });
  try {
    let [signIn, shown] = [started, started];
    while (signIn.status === "starting" || signIn.status === "waiting") {
      if (signIn.url !== shown.url) process.stderr.write(signInInstructions(signIn));
      else process.stderr.write(harmless(newLines(shown.message, signIn.message)));
      if (signIn.needsCode && !shown.needsCode) process.stderr.write("Paste the code that the page shows, and press Enter.\n");
      shown = signIn;
      await delay(SIGN_IN_POLL_MS);
      const code = signIn.needsCode ? codes.shift() : undefined;
      if (isInterrupted) signIn = (await agentSignIns.cancel({ signInId })).body;
      else if (code === undefined) signIn = (await agentSignIns.read({ signInId })).body;
      else signIn = (await agentSignIns.sendCode({ signInId, body: { code } })).body;
    }
    return signIn;
  } catch (error) {
    await agentSignIns.cancel({ signInId }).catch(() => undefined);
    throw error;
  } finally {
    input.close();
    process.off("SIGINT", interrupt).off("SIGTERM", interrupt);
  }
}

function newLines(before = "", after = ""): string {
  const known = new Set(["", ...before.split("\n")]);
  return after
    .split("\n")
    .flatMap((line) => (known.has(line) ? [] : `${line}\n`))
    .join("");
}
