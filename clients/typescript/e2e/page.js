// Runs in the page of browser.browser.test.ts: the SDK without a build, and the functions that the test calls.
import { ConfigClient, DiminuendoClient } from "/sdk/index.ts";

const items = [];
let session;

globalThis.inPage = {
  /** Writes preferences of the user. Resolves with the changes that a second client receives. */
  async configure(url, values) {
    const [writer, watcher] = [new ConfigClient({ url, token: "any token/=" }), new ConfigClient({ url })];
    const changes = watcher.subscribe({ scope: "user" });
    await changes.opened;
    for (const value of values) await writer.set({ scope: "user", key: "theme", value });
    const received = [];
    for await (const { value } of changes) if (received.push(value) === values.length) break;
    writer.close();
    watcher.close();
    return received;
  },

  /** All events received from the session. */
  items,

  /** Connects to a gateway and joins a new session. */
  async join(url) {
    const client = new DiminuendoClient({ url });
    await client.connect();
    const created = await client.createSession({ agentType: "echo" });
    session = await client.join(created.session.id);
    void (async () => {
      for await (const item of session.events()) items.push(item);
    })();
  },

  /** Runs a turn. Resolves with the agent's text, or with the turn's last event if it did not complete. */
  async runTurn(text) {
    const turn = await session.runTurn(text);
    const end = await turn.ended;
    return end.type === "turn_complete" ? end.finalText : end.type;
  },
};
