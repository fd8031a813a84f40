import { MarkdownPool } from "../../../core/markdown/markdown-pool.ts";
import { escapedHtml } from "../../../core/util/escaping.ts";
import { inOneLine, shortened } from "../../../core/util/text.ts";
import type { Email } from "../../../identity/provider/email.ts";
import type { Message } from "./message.ts";
import { answerPath, consolePath, notificationReason } from "./message.ts";

const SUBJECT_LENGTH = 150;
const HTML = new MarkdownPool<string>(new URL("./email-markdown.worker.ts", import.meta.url));

/** Styles of the elements: email programs ignore style sheets. */
const STYLE = {
  body: "margin:0 auto;max-width:600px;padding:16px;font:16px/1.5 system-ui,sans-serif;color:#211e1a;background:#ffffff",
  reason: "margin:0;color:#625c53",
  title: "margin:0 0 16px;font-size:20px",
  text: "margin:0 0 16px;padding:12px;white-space:pre-wrap;overflow-wrap:anywhere;background:#f5f3ef;border-radius:6px",
  formatted: "margin:0 0 16px;overflow-wrap:anywhere",
  button:
    "display:inline-block;margin:0 8px 8px 0;padding:10px 16px;color:#ffffff;background:#0d6470;border-radius:6px;text-decoration:none",
  quiet: "margin:16px 0 0;font-size:13px;color:#625c53",
} as const;

/**
 * Returns the email of a notification.
 *
 * @param url address of the gateway
 */
export async function emailOf(tenantId: string, to: string, { entry, answer }: Message, url: string): Promise<Email> {
  const { itemId, kind, title, text, subject } = entry;
  const reason = notificationReason(kind);
  const root = url.replace(/\/+$/, "");
  const answerUrl = answer === null ? null : `${root}/${answerPath(answer.token)}`;
  const links = [
    ...(answer?.isTyped ? [{ label: "Answer", href: `${answerUrl}` }] : []),
    ...(answer?.choices ?? []).map(({ label, value }) => ({
      label: inOneLine(label),
      href: `${answerUrl}?choice=${encodeURIComponent(value)}`,
    })),
    { label: kind === "request" ? "See everything" : "Open", href: `${root}/${consolePath(subject)}` },
  ];
  const notes = [
    ...(answerUrl === null ? [] : ["The answers are for you alone, so do not forward this email. They work for 24 hours."]),
    `You can choose which emails you get: ${root}/settings/notifications`,
  ];
  // Other texts are not Markdown: a command has to be shown as it is.
  const formatted = kind === "report" || kind === "approval" ? await HTML.convert(tenantId, text.toWellFormed()) : null;
  return {
    to,
    subject: shortened(inOneLine(`${reason}: ${title}`), SUBJECT_LENGTH),
    messageId: `<${itemId}@${new URL(url).hostname}>`,
    text: `${reason}: ${inOneLine(title)}\n\n${text.toWellFormed()}\n\n${links.map(({ label, href }) => `${label}:\n${href}\n`).join("\n")}\n${notes.join("\n")}\n`,
    html: `<!doctype html>
<html lang="en">
<head><meta charset="utf-8"><title>${escapedHtml(reason)}</title></head>
<body style="${STYLE.body}">
<p style="${STYLE.reason}">${escapedHtml(reason)}</p>
<h1 style="${STYLE.title}">${escapedHtml(inOneLine(title))}</h1>
${formatted === null ? `<p style="${STYLE.text}">${escapedHtml(text.toWellFormed())}</p>` : `<div style="${STYLE.formatted}">${formatted}</div>`}
<p>${links.map(({ label, href }) => `<a href="${escapedHtml(href)}" style="${STYLE.button}">${escapedHtml(label)}</a>`).join("\n")}</p>
${notes.map((note) => `<p style="${STYLE.quiet}">${escapedHtml(note)}</p>`).join("\n")}
</body>
</html>
`,
  };
}
