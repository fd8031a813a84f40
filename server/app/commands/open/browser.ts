import { spawn } from "node:child_process";
import type { Env } from "../../../core/config/variables.ts";

/** Opens a URL in the user's browser, if there is one. Failures are ignored, because the caller prints the URL. */
export function openBrowser(url: string, env: Env): void {
  const [command, ...args] = browserCommand(env);
  if (command === undefined) return;
  spawn(command, [...args, url], { detached: true, stdio: "ignore" })
    .on("error", () => undefined)
    .unref();
}

function browserCommand(env: Env): string[] {
  if (env["BROWSER"]) return env["BROWSER"] === "none" ? [] : [env["BROWSER"]];
  if (env["SSH_CONNECTION"]) return [];
  if (process.platform === "darwin") return ["open"];
  if (process.platform === "win32") return ["rundll32", "url.dll,FileProtocolHandler"];
  return env["DISPLAY"] || env["WAYLAND_DISPLAY"] ? ["xdg-open"] : [];
}
