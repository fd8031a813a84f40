import { ConfigClient, DiminuendoClient, RestClient } from "#sdk";
import { webSocketUrl } from "#sdk/shared/url";
import { printProgress } from "../format/progress.ts";
import { connect } from "./connection.ts";
import { clientOptions } from "./logins.ts";

/** The clients of a gateway. Each is created when it is used. */
export interface Clients {
  /** The URL may also be that of the gateway's WebSocket. */
  readonly gateway: { readonly url: string; readonly token: string | null };
  readonly rest: RestClient;
  /** Connects to `/ws` for the duration of a function. */
  readonly withSocket: <Value>(use: (client: DiminuendoClient) => Promise<Value>) => Promise<Value>;
  /** Connects to the configuration for the duration of a function. */
  readonly withConfig: <Value>(use: (client: ConfigClient) => Promise<Value>) => Promise<Value>;
}

export function clientsOf(gateway: Clients["gateway"]): Clients {
  async function connected<Client extends DiminuendoClient | ConfigClient, Value>(client: Client, use: (client: Client) => Promise<Value>) {
    try {
      await connect(client, gateway.url);
      return await use(client);
    } finally {
      client.close();
    }
  }
  let rest: RestClient | undefined;
  return {
    gateway,
    get rest() {
      const url = webSocketUrl(gateway.url, "").replace(/^ws/, "http");
      rest ??= new RestClient({
        ...clientOptions(gateway),
        url,
        maxRetries: 1,
        ...(process.stderr.isTTY && { onProgress: printProgress }),
      });
      return rest;
    },
    withSocket: (use) => connected(new DiminuendoClient(clientOptions(gateway)), use),
    withConfig: (use) => connected(new ConfigClient(clientOptions(gateway)), use),
  };
}
