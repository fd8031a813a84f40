import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer, type RequestListener, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { build } from "rolldown";

const DEFAULT_PORT = 3000;

/**
 * Creates a server for the page of an example: its `index.html`, `page.css` and `page.ts`.
 *
 * @param constants values of names that `page.ts` declares
 * @param routes handlers of further paths
 */
export async function pageServer(
  folder: string,
  constants: Readonly<Record<string, string>> = {},
  routes: Readonly<Record<string, RequestListener>> = {},
): Promise<Server> {
  const define = Object.fromEntries(Object.entries(constants).map(([name, value]) => [name, JSON.stringify(value)]));
  const { output } = await build({ input: join(folder, "page.ts"), platform: "browser", transform: { define }, write: false });
  const styles = await Promise.all([join(import.meta.dirname, "base.css"), join(folder, "page.css")].map((path) => readFile(path, "utf8")));
  const files = new Map([
    ["/", { type: "text/html", body: await readFile(join(folder, "index.html"), "utf8") }],
    ["/page.css", { type: "text/css", body: styles.join("\n") }],
    ["/page.js", { type: "text/javascript", body: output[0].code }],
  ]);
  return createServer((request, response) => {
    const path = (request.url ?? "/").replace(/\?.*/s, "");
    const file = files.get(path);
    if (Object.hasOwn(routes, path)) routes[path]?.(request, response);
    else if (file === undefined) response.writeHead(404).end();
    else response.writeHead(200, { "content-type": `${file.type}; charset=utf-8` }).end(file.body);
  });
}

/** Opens the port for this machine only, and prints the address. Exits if that fails. */
export async function listen(server: Server): Promise<void> {
  try {
    await once(server.listen(Number(process.env["PORT"] ?? DEFAULT_PORT), "127.0.0.1"), "listening");
  } catch (error) {
    process.stderr.write(`${(error as Error).message}\nChoose another port with the variable PORT.\n`);
    process.exit(1);
  }
  process.stdout.write(`Open http://127.0.0.1:${(server.address() as AddressInfo).port}\n`);
}
