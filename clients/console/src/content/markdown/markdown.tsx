import "../../styles/markdown.css";
import Info from "lucide/dist/esm/icons/info.mjs";
import Lightbulb from "lucide/dist/esm/icons/lightbulb.mjs";
import Megaphone from "lucide/dist/esm/icons/megaphone.mjs";
import OctagonAlert from "lucide/dist/esm/icons/octagon-exclamation-point.mjs";
import TriangleAlert from "lucide/dist/esm/icons/triangle-exclamation-point.mjs";
import type { Token, Tokens } from "marked";
import { type ComponentChildren, createContext, type JSX } from "preact";
import { useContext, useMemo, useRef } from "preact/hooks";
import { Drawing } from "../../ui/icon.tsx";
import { memo } from "../../ui/memo.ts";
import { CodeBlock } from "../code-block.tsx";
import { Diagram } from "./diagram.tsx";
import { withoutEntities } from "./entities.ts";
import { Formula } from "./formula.tsx";
import { mayBePath, splitAtPaths } from "./link-target.ts";
import { type Blocks, footnotesOf, readMarkdown } from "./markdown-blocks.ts";
import type { AlertToken, FootnoteToken, FormulaToken } from "./markdown-lexer.ts";
import { jump, MarkdownImage, MarkdownLink, type Origin, OriginContext, PathLink } from "./markdown-link.tsx";

const FRONT_MATTER = /^---\r?\n([\w-]+:.*?)\r?\n---(?=\r?\n|$)/s;
/** Code that names a line of a file in a folder, such as `src/cart.js:33`. */
const POSITION = /^[^\s:*]*\/[^\s:*/]+\.[a-z]\w*:\d+(?:[:-]\d+)?$/i;
/** Code that is the address of a server in the session. */
const LOCAL_URL = /^http:\/\/(?:localhost|127\.0\.0\.1):\d+(?:\/\S*)?$/;
const LINE_BREAK = /^<br ?\/?>$/i;

const ALERT_TITLES = { note: "Note", tip: "Tip", important: "Important", warning: "Warning", caution: "Caution" };

const ALERT_ICONS = { note: Info, tip: Lightbulb, important: Megaphone, warning: TriangleAlert, caution: OctagonAlert };

/** Labels of the footnotes of a text, in the order of their numbers. */
const FootnoteLabels = createContext<readonly string[]>([]);

/** The number of a footnote. Without such a footnote it is text, for example the `[^a-z]` of a regular expression. */
function FootnoteReference({ token: { label, raw } }: { token: FootnoteToken }): JSX.Element {
  const number = useContext(FootnoteLabels).indexOf(label) + 1;
  if (number === 0) return <>{raw}</>;
  const open = (event: MouseEvent) => jump(event, ({ dataset }) => dataset["footnote"] === label);
  return (
    <sup class="footnote-reference">
      <a href={`#footnote-${number}`} data-reference={label} aria-label={`Footnote ${number}`} onClick={open}>
        {number}
      </a>
    </sup>
  );
}

/** An item of the list of footnotes, with a link back to its first reference. */
function Footnote({ label, number, children }: { label: string; number: number; children: ComponentChildren }): JSX.Element {
  const back = (event: MouseEvent) => jump(event, ({ dataset }) => dataset["reference"] === label);
  return (
    <li data-footnote={label}>
      {children}{" "}
      <a href={`#reference-${number}`} aria-label={`Back to reference ${number}`} onClick={back}>
        ↩︎
      </a>
    </li>
  );
}

/** Markdown as elements. No text becomes HTML, so there is nothing to sanitise. */
export const Markdown = memo(({ text, sessionId, path }: Origin & { text: string }) => {
  const blocks = useRef<Blocks | null>(null);
  const isFile = path !== undefined;
  blocks.current = readMarkdown(isFile ? text.replace(FRONT_MATTER, "````yaml\n$1\n````") : text, blocks.current, !isFile);
  const origin = useMemo(() => ({ sessionId, path }), [sessionId, path]);
  const footnotes = footnotesOf(blocks.current);
  const labels = footnotes.map(({ label }) => label).join(" ");
  return (
    <OriginContext.Provider value={origin}>
      <FootnoteLabels.Provider value={useMemo(() => labels.split(" "), [labels])}>
        <div class="prose">
          {blocks.current.tokens.map((token, index) => (
            <Block key={index} token={token} />
          ))}
          {footnotes.length > 0 && (
            <ol class="footnotes" aria-label="Footnotes" dir="auto">
              {footnotes.map(({ label, tokens }, index) => (
                <Footnote key={index} label={label} number={index + 1}>
                  {blocksOf(tokens)}
                </Footnote>
              ))}
            </ol>
          )}
        </div>
      </FootnoteLabels.Provider>
    </OriginContext.Provider>
  );
});

const Block = memo(({ token }: { token: Token }) => <>{block(token)}</>);

function block(token: Token): ComponentChildren {
  switch (token.type) {
    case "space":
    case "def":
    case "footnote":
      return null;
    case "heading": {
      // Turns and tools have the levels above.
      const Heading = `h${Math.min(6, (token as Tokens.Heading).depth + 3)}` as "h4";
      return (
        <Heading class={`heading-${(token as Tokens.Heading).depth}`} dir="auto">
          {inline(token.tokens)}
        </Heading>
      );
    }
    case "paragraph":
      return <p dir="auto">{inline(token.tokens)}</p>;
    case "text":
      return token.tokens === undefined ? withoutEntities((token as Tokens.Text).text) : inline(token.tokens);
    case "code":
      return code(token as Tokens.Code);
    case "formula":
      return formula(token as FormulaToken);
    case "alert":
      return <Alert kind={(token as AlertToken).kind}>{blocksOf(token.tokens)}</Alert>;
    case "blockquote":
      return <blockquote dir="auto">{blocksOf(token.tokens)}</blockquote>;
    case "list":
      return list(token as Tokens.List);
    case "table":
      return table(token as Tokens.Table);
    case "hr":
      return <hr />;
    case "html":
      return <p class="html">{(token as Tokens.HTML).text.trimEnd()}</p>;
    default:
      return <p>{token.raw}</p>;
  }
}

function blocksOf(tokens: readonly Token[] = []): ComponentChildren {
  return tokens.map(block);
}

function list({ ordered, start, items, loose }: Tokens.List): JSX.Element {
  const entries = items.map(({ tokens, task }) => (
    <li class={task ? "task" : undefined}>
      {loose ? tokens.map((token) => (token.type === "text" ? <p>{block(token)}</p> : block(token))) : blocksOf(tokens)}
    </li>
  ));
  if (!ordered) return <ul dir="auto">{entries}</ul>;
  return (
    <ol start={start === "" ? 1 : start} dir="auto">
      {entries}
    </ol>
  );
}

function table({ header, rows }: Tokens.Table): JSX.Element {
  const cell = ({ tokens, align, header: isHeader }: Tokens.TableCell) => {
    const Cell = isHeader ? "th" : "td";
    // A cell has no other way to break a line.
    const content = tokens.map((token) => (token.type === "html" && LINE_BREAK.test(token.raw) ? { type: "br", raw: token.raw } : token));
    return <Cell class={align ?? undefined}>{inline(content)}</Cell>;
  };
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls sideways has to take the focus
    <div class="table" tabIndex={0}>
      <table dir="auto">
        <thead>
          <tr>{header.map(cell)}</tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr>{row.map(cell)}</tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function inline(tokens: readonly Token[] = []): ComponentChildren {
  return tokens.map((token) => {
    switch (token.type) {
      case "strong":
        return <strong>{inline(token.tokens)}</strong>;
      case "em":
        return <em>{inline(token.tokens)}</em>;
      case "del":
        return <del>{inline(token.tokens)}</del>;
      case "codespan": {
        const { text } = token as Tokens.Codespan;
        const element = <code>{text}</code>;
        if (POSITION.test(text) || LOCAL_URL.test(text)) return <MarkdownLink address={text}>{element}</MarkdownLink>;
        return mayBePath(text) ? <PathLink address={text}>{element}</PathLink> : element;
      }
      case "formula":
        return formula(token as FormulaToken);
      case "footnoteReference":
        return <FootnoteReference token={token as FootnoteToken} />;
      case "br":
        return <br />;
      case "checkbox":
        return <input type="checkbox" disabled checked={(token as Tokens.Checkbox).checked} aria-label={token.raw} />;
      case "link":
      case "image":
        return link(token as Tokens.Link | Tokens.Image);
      case "escape":
        return (token as Tokens.Escape).text;
      case "text": {
        const { text, tokens: parts } = token as Tokens.Text;
        if (parts !== undefined) return inline(parts);
        return splitAtPaths(withoutEntities(text)).map((part, index) =>
          index % 2 === 0 ? part : <PathLink address={part}>{part}</PathLink>,
        );
      }
      default:
        return token.raw;
    }
  });
}

function code({ text, lang = "", raw, codeBlockStyle }: Tokens.Code): JSX.Element {
  const isComplete = codeBlockStyle === "indented" || /\n\s*(`{3,}|~{3,})\s*$/.test(raw);
  const [language = ""] = lang.split(/\s/, 1);
  const kind = isComplete ? language.toLowerCase() : "";
  if (kind === "math") return <Formula raw={text} tex={text.replace(/^\s*\$\$(.*)\$\$\s*$/s, "$1")} isDisplay={true} />;
  if (kind === "mermaid") return <Diagram source={text} />;
  return <CodeBlock code={text} language={language} isComplete={isComplete} />;
}

function formula({ raw, tex, isDisplay }: FormulaToken): JSX.Element {
  return <Formula raw={raw} tex={tex} isDisplay={isDisplay} />;
}

function link({ type, href, title, tokens, text }: Tokens.Link | Tokens.Image): JSX.Element {
  const properties = { address: withoutEntities(href), title: title || undefined };
  if (type === "image") return <MarkdownImage {...properties} description={withoutEntities(text)} />;
  return <MarkdownLink {...properties}>{tokens.length > 0 ? inline(tokens) : properties.address}</MarkdownLink>;
}

/** A note or a warning within a text. */
function Alert({ kind, children }: { kind: AlertToken["kind"]; children: ComponentChildren }): JSX.Element {
  return (
    <div class={`prose-alert prose-${kind}`} role="note">
      <strong>
        <Drawing node={ALERT_ICONS[kind]} size={16} />
        {ALERT_TITLES[kind]}
      </strong>
      {children}
    </div>
  );
}
