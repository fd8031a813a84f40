import { block, heading, link, list, page } from "./markdown.ts";

interface WayIn {
  title: string;
  about: string;
  links: readonly (readonly [text: string, target: string])[];
  language: string;
  example: string;
}

/** Replaced by the address of the gateway that serves the page. */
const URL = "http://127.0.0.1:8080";

const WAYS_IN: readonly WayIn[] = [
  {
    title: "SDK",
    about: "For web apps and programs. The TypeScript and Python SDKs exchange typed messages with the gateway over WebSocket.",
    links: [
      ["Messages", "gateway/messages.md"],
      ["Events", "gateway/events.md"],
      ["Error codes", "gateway/errors.md"],
    ],
    language: "ts",
    example: `import { DiminuendoClient } from "@diminuendo/sdk";

const client = new DiminuendoClient({
  url: "${URL}",
});
await client.connect();
const { session } = await client.createSession({
  agentType: "echo",
});
const joined = await client.join(session.id);
const turn = await joined.runTurn("Hello");
for await (const event of turn) {
  console.log(event);
}
client.close();`,
  },
  {
    title: "REST",
    about: "For scripts and backends. Server-sent events report what happens in a session.",
    links: [
      ["Introduction", "gateway/rest.md"],
      ["Sessions", "gateway/rest-sessions.md"],
      ["Session files", "gateway/rest-session-files.md"],
      ["OpenAPI", "../openapi/gateway.json"],
    ],
    language: "sh",
    example: `curl ${URL}/api/v1/sessions \\
  -H 'content-type: application/json' \\
  -d '{"agentType":"echo"}'`,
  },
  {
    title: "Editor",
    about: "For Zed, Neovim and other clients of the Agent Client Protocol. The editor starts this command as its agent.",
    links: [["Methods of /acp", "gateway/acp.md"]],
    language: "sh",
    example: `diminuendo acp --url ${URL}`,
  },
];

/** The number of sections that `waysIn` returns. */
export const WAY_COUNT = WAYS_IN.length;

/** Sections of the start page: the interfaces of the gateway, with an example of each. */
export function waysIn(): string[] {
  return WAYS_IN.map(({ title, about, links, language, example }) =>
    page(heading(2, title), about, list(links.map(([text, target]) => link(text, target))), block(language, example)),
  );
}
