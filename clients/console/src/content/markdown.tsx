import type { Token, Tokens } from "marked";
import type { ComponentChildren, JSX } from "preact";
import { useRef } from "preact/hooks";
import { memo } from "../ui/memo.ts";
import { CodeBlock } from "./code-block.tsx";
import { withoutEntities } from "./entities.ts";
import { type Blocks, readMarkdown } from "./markdown-blocks.ts";

/** Addresses that a link may lead to. */
const SAFE = /^(https?:|mailto:)/i;

/** Markdown as elements. No text becomes HTML, so there is nothing to sanitise. */
export const Markdown = memo(({ text }: { text: string }) => {
  const blocks = useRef<Blocks | null>(null);
  blocks.current = readMarkdown(text, blocks.current);
  return (
    <div class="prose">
      {blocks.current.tokens.map((token, index) => (
        <Block key={index} token={token} />
      ))}
    </div>
  );
});

const Block = memo(({ token }: { token: Token }) => <>{block(token)}</>);

function block(token: Token): ComponentChildren {
  switch (token.type) {
    case "space":
    case "def":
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
    case "code": {
      const { text, lang = "", raw, codeBlockStyle } = token as Tokens.Code;
      const isComplete = codeBlockStyle === "indented" || /\n\s*(`{3,}|~{3,})\s*$/.test(raw);
      return <CodeBlock code={text} language={lang.split(/\s/, 1)[0] ?? ""} isComplete={isComplete} />;
    }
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
    return <Cell class={align ?? undefined}>{inline(tokens)}</Cell>;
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
      case "codespan":
        return <code>{(token as Tokens.Codespan).text}</code>;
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
        return parts === undefined ? withoutEntities(text) : inline(parts);
      }
      default:
        return token.raw;
    }
  });
}

/** Images are links, too: loading them would reveal to others that the text is being read. */
function link({ href, title, tokens, text }: Tokens.Link | Tokens.Image): ComponentChildren {
  const address = withoutEntities(href);
  const content = tokens.length > 0 ? inline(tokens) : text || address;
  if (!SAFE.test(address)) return <span title={address}>{content}</span>;
  return (
    <a href={address} title={title ?? undefined} target="_blank" rel="noreferrer">
      {content}
    </a>
  );
}
