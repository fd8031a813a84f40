import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { escapedHtml } from "../../../core/util/escaping.ts";
import { contentSecurityPolicy, htmlPage } from "../../../core/util/html-page.ts";
import type { ReverseProxies } from "../../http/reverse-proxies.ts";

const STYLE = `
:root { color-scheme: light dark; --text: light-dark(#1d2329, #dfe4e8); --quiet: light-dark(#56616b, #9aa6b1); --ground: light-dark(#f3f5f7, #14181c); --raised: light-dark(#fff, #1d2329); --line: light-dark(#d5dbe0, #343d46); --link: light-dark(#0b5cad, #7ab8f5); }
* { box-sizing: border-box; }
body { margin: 0; min-height: 100vh; display: grid; grid-template-columns: minmax(0, 40rem); align-content: center; justify-content: center; padding: 1.5rem; color: var(--text); background: var(--ground); font: 1rem/1.55 system-ui, sans-serif; }
svg { display: block; width: 4rem; color: var(--link); }
h1 { margin: 0.75rem 0 0.25rem; font-size: 2rem; line-height: 1.2; letter-spacing: -0.02em; }
h2 { margin: 2rem 0 0.5rem; font-size: 1rem; }
p { margin: 0 0 0.75rem; color: var(--quiet); }
ul { display: grid; grid-template-columns: repeat(auto-fit, minmax(15rem, 1fr)); gap: 0.75rem; margin: 1.75rem 0 0; padding: 0; list-style: none; }
li a { display: block; height: 100%; padding: 0.875rem 1rem; color: var(--quiet); background: var(--raised); border: 1px solid var(--line); border-radius: 0.625rem; text-decoration: none; }
li a:hover { border-color: var(--link); }
li strong { display: block; color: var(--link); }
pre { margin: 0 0 0.75rem; padding: 0.875rem 1rem; overflow-x: auto; background: var(--raised); border: 1px solid var(--line); border-radius: 0.625rem; }
code { font: 0.875rem/1.5 ui-monospace, monospace; }
:focus-visible { outline: 3px solid var(--link); outline-offset: 2px; }
`;

/** Content security policy: the page loads nothing, and its style sheet is allowed by its hash. */
const WELCOME_POLICY = contentSecurityPolicy(STYLE, ["img-src 'self'", "form-action 'none'"]);

const WELCOME_LINKS = [
  { path: "docs/manual", name: "Manual", about: "Guides for users, developers and operators" },
  { path: "docs", name: "Reference", about: "Every message, event and endpoint, with examples" },
  { path: "api/v1/openapi.json", name: "OpenAPI", about: "Machine-readable description of the REST API" },
  { path: "ready", name: "Health", about: "State of the gateway and its dependencies" },
];

/** The musical sign for "growing softer", as an icon of 32 by 32 pixels. */
const FAVICON = Buffer.from(
  "AAABAAEAICAAAAEAIAC8AQAAFgAAAIlQTkcNChoKAAAADUlIRFIAAAAgAAAAIAgGAAAAc3p69AAAAXFJREFUeJzslklKxEAUhl+Kzj0EERH1BG49ggOewBNk3me6gQeQdEfv4MapVVBciLixEVERwRsk/hUUYky67XSlsskPj1dJJfxfangpRi2LUcvqADqAPwCe562HYThPkqQUb/i+f4+0mKbpLXKM2Lcsa0QyAIIgWILxXclzN7jPYSLRML8AXNddY4ztoblc9QJArpEGiqJEpmk+kUiAH2ENLCRJsgOzTRitUDXMJfpjRN8wjGcSBVATZpiDeaF/aiJADRh0p+eYygxG1/U3EgVQE+aUL2BVVfuapr0LAyiDQXOLqhcwhzlGHOZhhADkha3Ma8g2mhuI1TGPHvGRabIUf8DgtaoTfT0kJnoKxn41TE/4VyMOHMfJ4BpfhIgzRIxdMSjbEY1sQ8Qwm1+YTqoJwgoRdPFtGs1ciKYwvcqZzl6K2/gZ9QrXnxXmcn7HXDiQPCLNyTqQFEeAD/EuYmTb9gNJkPBSPK26Y3kH0DrAFwAAAP//v/ps1wAAAAZJREFUAwDNGAS59qFhUQAAAABJRU5ErkJggg==",
  "base64",
);

/** Describes the gateway to a program: as JSON if it asks for it, else as a page without scripts. */
export function sendWelcome({ raw, headers }: FastifyRequest, reply: FastifyReply, proxies: ReverseProxies): FastifyReply {
  const options = { root: proxies.rootFor(raw), url: proxies.urlFor(raw) };
  reply.headers({ "x-content-type-options": "nosniff", "cache-control": "no-cache", vary: "Origin, Accept" });
  if (/\bapplication\/json\b/i.test(headers.accept ?? "")) return reply.send(welcomeDocument(options));
  return reply
    .headers({ "content-type": "text/html; charset=utf-8", "content-security-policy": WELCOME_POLICY })
    .send(welcomePage(options));
}

export function addFavicon(app: FastifyInstance): void {
  app.get("/favicon.ico", (_request, reply) =>
    reply.headers({ "content-type": "image/x-icon", "cache-control": "public, max-age=86400" }).send(FAVICON),
  );
}

interface WelcomePageOptions {
  /** Prefix of links to the gateway's own paths; ends with a slash. */
  readonly root: string;
  /** URL of the gateway for programs; null if unknown. */
  readonly url: string | null;
}

/** Returns the name of the gateway, and the addresses of its documents by name. Pure. */
function welcomeDocument({ root, url }: WelcomePageOptions): Record<string, unknown> {
  const links = WELCOME_LINKS.map(({ path, name }) => [name, url === null ? `${root}${path}` : `${url}/${path}`]);
  return { name: "Diminuendo", links: Object.fromEntries(links) };
}

/** Returns the HTML of the welcome page. Pure. */
function welcomePage({ root, url }: WelcomePageOptions): string {
  const places = WELCOME_LINKS.map(
    ({ path, name, about }) => `<li><a href="${escapedHtml(root)}${path}"><strong>${name}</strong>${about}</a></li>`,
  );
  const main = `<svg viewBox="0 0 32 16" fill="none" stroke="currentColor" stroke-width="1.75" stroke-linecap="round" aria-hidden="true"><path d="M2 2L30 8L2 14"/></svg>
<h1>Diminuendo</h1>
<p>The gateway between clients and AI agents is running.</p>
<ul>
${places.join("\n")}
</ul>
<h2>Chat with an agent in your terminal</h2>
<pre tabindex="0"><code>diminuendo chat${url === null ? "" : ` --url ${escapedHtml(url)}`}</code></pre>
<p>In a checkout it is <code>npm run chat --</code>. If the gateway requires a token, set <code>DIMINUENDO_TOKEN</code>.</p>`;
  return htmlPage({ title: "Diminuendo", style: STYLE, head: `<link rel="icon" href="${escapedHtml(root)}favicon.ico">`, main });
}
