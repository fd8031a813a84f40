import { ConfigClient } from "../../clients/typescript/src/index.ts";
import { type Conversation, packageName, rejection } from "./conversation.ts";

/** Conversations of the TypeScript SDK with the methods `config/*`. */
export const CONFIG_CONVERSATIONS: readonly Conversation[] = [
  {
    id: "acp/recorded/config",
    trace: "A client writes, reads, lists and deletes entries. A write and a batch with stale versions change nothing.",
    covers: ["ACP-CONFIG-1", "ACP-CONFIG-2", "ACP-CONFIG-3", "ACP-CONFIG-4", "ACP-CONFIG-5"],
    ...withClients(async (client) => {
      const theme = { scope: "user", key: "editor/theme" } as const;
      const language = { scope: "tenant", key: "language" } as const;
      await client.set({ ...theme, value: "dark", cas: 0 });
      await rejection(client.set({ ...theme, value: "light", cas: 0 }));
      await client.batch([
        { op: "set", ...theme, value: "light", cas: 1 },
        { op: "set", scope: "user", key: "font", value: { size: 14 } },
        { op: "set", ...language, value: "en" },
      ]);
      await rejection(
        client.batch([
          { op: "delete", ...language },
          { op: "delete", ...theme, cas: 1 },
        ]),
      );
      await client.set({ ...language, value: "de", cas: 1 });
      await client.get(language);
      await client.list({ scope: "user", prefix: "editor/" });
      await client.delete({ ...theme, cas: 2 });
      await client.get(theme);
    }),
  },
  {
    id: "acp/recorded/config-updates",
    trace: "A client receives the change of another one, unsubscribes, and later catches up from its revision.",
    covers: ["ACP-CONFIG-6"],
    ...withClients(async (client, other) => {
      const scope = "tenant";
      const first = client.subscribe({ scope, since: (await client.list({ scope })).revision });
      await first.opened;
      await other.set({ scope, key: "language", value: "en" });
      const { value: update } = await first.next();
      first.close();
      // The subscription has to end before the next change, and `close` does not wait for that.
      await client.get({ scope, key: "language" });
      await other.delete({ scope, key: "language" });
      await other.set({ scope, key: "region", value: "eu" });
      const second = client.subscribe({ scope, since: update.revision });
      await Promise.all([second.opened, second.next(), second.next()]);
    }),
  },
];

/** Provides two clients of the same user. Each connects at its first call. */
function withClients(use: (client: ConfigClient, other: ConfigClient) => Promise<void>): Pick<Conversation, "authenticates" | "run"> {
  return {
    authenticates: true,
    async run(url, { token }) {
      const options = { url, token: await token("owner") };
      const clients = [new ConfigClient(options), new ConfigClient(options)] as const;
      try {
        await use(...clients);
      } finally {
        for (const client of clients) client.close();
      }
      return packageName("clients/typescript");
    },
  };
}
