import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { McpConnection } from "#sdk";
import { may } from "../gateway/client.ts";
import { rest } from "../gateway/rest.ts";
import { open, route } from "../page/router.ts";
import { readFromTab, storeInTab } from "../page/tab-storage.ts";
import { Button } from "../ui/button.tsx";
import { Problem, useAction } from "../ui/form.tsx";
import { Link } from "../ui/link.tsx";
import { requested } from "../ui/requested.ts";
import { type Listed, PAGE, useListed } from "../ui/use-lists.ts";

/** Key of the session from which the person has come to connect a server. */
const SESSION_KEY = "diminuendo.mcp-session";

const STATUSES = {
  connected: { text: "Connected", tone: "good" },
  disconnected: { text: "Not connected", tone: "soft" },
  expired: { text: "Expired", tone: "bad" },
};

/** Returns the person's connections to the tenant's servers with OAuth. */
export function useConnections(): Listed<McpConnection> {
  return useListed(() => Array.fromAsync(rest.mcpConnections.list({ limit: PAGE })));
}

export function ConnectionStatus({ status }: Pick<McpConnection, "status">): JSX.Element {
  return <span class={STATUSES[status].tone}>{STATUSES[status].text}</span>;
}

/** The status of a connection, with the buttons that change it. */
export function Connection({ name, status, onChange }: McpConnection & { onChange: () => void }): JSX.Element {
  const { run, isBusy, problem } = useAction();
  const connect = async () => {
    const { body } = await requested(() => rest.mcpConnections.authorize({ name }));
    storeInTab(SESSION_KEY, new URLSearchParams(location.search).get("session") ?? "");
    location.assign(body.url);
  };
  const disconnect = () => requested(() => rest.mcpConnections.delete({ name })).then(onChange);
  const action = status === "disconnected" ? "Connect" : "Reconnect";
  return (
    <>
      <p class="mcp-connection">
        <ConnectionStatus status={status} />
        {may("session:create") && (
          <Button
            variant={status === "connected" ? "normal" : "primary"}
            aria-label={`${action} ${name}`}
            disabled={isBusy}
            onClick={() => run(connect)}
          >
            {action}
          </Button>
        )}
        {status !== "disconnected" && (
          <Button aria-label={`Disconnect ${name}`} disabled={isBusy} onClick={() => run(disconnect)}>
            Disconnect
          </Button>
        )}
      </p>
      <Problem message={problem} />
    </>
  );
}

/** Completes the sign-in from which the browser has returned, if there is one. */
export function ReturnedSignIn({ onConnected }: { onConnected: () => void }): JSX.Element {
  const { run, isBusy, problem } = useAction();
  const [sessionId, setSessionId] = useState<string | null>(null);
  useEffect(() => {
    if (!("serverName" in route.value)) return;
    const name = route.value.serverName;
    const { code, state, iss, error } = Object.fromEntries(new URLSearchParams(location.search));
    const clearAddress = () => "serverName" in route.value && open({ page: "mcpServers" }, true);
    if (state === undefined && error === undefined) return void clearAddress();
    const complete = async () => {
      // Anybody can write the address, so the page shows no free text of it.
      if (!code || !state) throw new Error(`The sign-in was not completed (${/^[a-z_]{1,40}$/.exec(error ?? "")?.[0] ?? "no code"}).`);
      await requested(() => rest.mcpConnections.complete({ name, body: { code, state, ...(iss !== undefined && { iss }) } }));
      setSessionId(readFromTab(SESSION_KEY));
      onConnected();
    };
    // A member who is signed out returns to this address after signing in.
    run(() => complete().finally(clearAddress));
  }, []);
  if (isBusy) return <p role="status">Connecting …</p>;
  if (sessionId === null) return <Problem message={problem} />;
  return (
    <p role="status">
      The agent has the server's tools from its next turn. <Link to={{ page: "conversation", sessionId }}>Back to the session</Link>
    </p>
  );
}
