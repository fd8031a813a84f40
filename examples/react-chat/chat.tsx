import { DiminuendoClient } from "@diminuendo/sdk";
import { useSession } from "@diminuendo/sdk/react";
import { StrictMode } from "react";
import { createRoot } from "react-dom/client";

const client = new DiminuendoClient({ url: import.meta.env.VITE_GATEWAY_URL ?? "http://127.0.0.1:8080" });
await client.connect();
location.hash ||= (await client.createSession({ agentType: "coding-agent" })).session.id;

function Chat() {
  const { messages, status, error, sendMessage, stop, addToolApprovalResponse: decide, answer, hasEarlier, loadEarlier } =
    useSession(client, location.hash.slice(1), { lastTurns: 20 });
  return <main>
    {hasEarlier && <button onClick={loadEarlier}>Show earlier turns</button>}
    {messages.map(({ id, role, parts }) => <article key={id} className={role}>{parts.map((part, key) =>
      part.type === "text" || part.type === "reasoning" ? <p key={key} className={part.type}>{part.text}</p>
      : part.type === "dynamic-tool" ? <p key={key} className={`tool ${part.state}`}>{part.title}
        {part.state === "approval-requested" && [true, false].map((approved) =>
          <button key={`${approved}`} onClick={() => decide({ id: part.approval.id, approved })}>{approved ? "Allow" : "Deny"}</button>)}</p>
      : part.type === "data-question" && <p key={key}>{part.data.request.question}
        {!part.data.answer && <button onClick={() => answer(part.data.request.requestId, { dismissed: true })}>Skip</button>}</p>)}</article>)}
    {error && <p role="alert">{error.message}</p>}
    <form action={(form) => void sendMessage({ text: String(form.get("text")) })}>
      <input name="text" aria-label="Prompt" placeholder="/hello Maria" autoComplete="off" required />
      <button>Send</button>{status === "streaming" && <button type="button" onClick={stop}>Stop</button>}
    </form>
  </main>;
}

createRoot(document.getElementById("root")!).render(<StrictMode><Chat /></StrictMode>);
