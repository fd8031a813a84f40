import type { ComponentChildren, JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { showProblem } from "../page/problems.ts";
import { Button, type ButtonLook } from "../ui/button.tsx";
import { memo } from "../ui/memo.ts";
import type { CodeNode } from "./highlight.ts";

interface CodeProps {
  readonly code: string;
  /** Name of the language or ending of the file; empty if unknown. */
  readonly language: string;
  /** False while the agent is still writing it. It is coloured when it is complete. */
  readonly isComplete: boolean;
}

interface CodeBlockProps extends CodeProps {
  /** Whether long lines wrap instead of scrolling. Set it for code that a person approves, so that none of it is out of sight. */
  readonly wraps?: boolean;
}

/** Length from which code stays without colours, as they take too long. */
const MAX_LENGTH = 100_000;

/** Up to 200 lines. */
const PIECE = /(?:[^\n]*\n){200}|[\s\S]+$/g;

/** A block of code with a button that copies it. */
export const CodeBlock = memo(({ code, language, isComplete, wraps = false }: CodeBlockProps) => (
  <figure class={wraps ? "code wrapped" : "code"}>
    <figcaption>
      <span>{language}</span>
      <CopyButton content={code} />
    </figcaption>
    {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls sideways has to take the focus */}
    <pre tabIndex={0}>
      <Code code={code} language={language} isComplete={isComplete} />
    </pre>
  </figure>
));

/** Code in colours, once the part of the page that knows them is loaded. */
export function Code({ code, language, isComplete }: CodeProps): JSX.Element {
  const [coloured, setColoured] = useState<{ readonly code: string; readonly nodes: readonly CodeNode[] } | null>(null);
  useEffect(() => {
    if (!isComplete || language === "" || code.length > MAX_LENGTH) return;
    let isCurrent = true;
    import("./highlight.ts").then(
      ({ highlight }) => {
        const nodes = highlight(code, language);
        if (isCurrent && nodes !== null) setColoured({ code, nodes });
      },
      // Without colours the code is still readable.
      () => undefined,
    );
    return () => {
      isCurrent = false;
    };
  }, [code, language, isComplete]);
  if (coloured?.code === code) return <code>{coloured.nodes.map(element)}</code>;
  const pieces = isComplete ? [code] : piecesOf(code);
  return (
    <code>
      {pieces.length === 1
        ? code
        : pieces.map((piece, index) => (
            <span key={index} class="piece">
              {piece}
            </span>
          ))}
    </code>
  );
}

/** Splits code that is still growing, so that the browser lays out only its last lines again. Pure. */
function piecesOf(code: string): string[] {
  return code.match(PIECE) ?? [code];
}

function element(node: CodeNode): ComponentChildren {
  return typeof node === "string" ? node : <span class={node.className}>{node.children.map(element)}</span>;
}

interface CopyButtonProps {
  readonly content: string;
  readonly label?: string;
  /** Default: `quiet`. */
  readonly variant?: ButtonLook["variant"];
}

export function CopyButton({ content, label = "Copy", variant = "quiet" }: CopyButtonProps): JSX.Element {
  const [isCopied, setCopied] = useState(false);
  const copy = async () => {
    if (!(await writeToClipboard(content))) return showProblem("This browser does not let the page copy. Select the text instead.");
    setCopied(true);
    setTimeout(() => setCopied(false), 1500);
  };
  return (
    <Button variant={variant} onClick={() => void copy()}>
      {isCopied ? "Copied" : label}
    </Button>
  );
}

/** Returns whether the text was copied. */
export async function writeToClipboard(content: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(content);
    return true;
  } catch {
    // On pages without TLS there is no clipboard, but the browser copies a selection.
    const { activeElement } = document;
    const field = document.createElement("textarea");
    field.value = content;
    // Beside an open dialog, nothing can be selected.
    (activeElement?.closest("dialog") ?? document.body).append(field);
    field.select();
    const isCopied = document.execCommand("copy");
    field.remove();
    if (activeElement instanceof HTMLElement) activeElement.focus({ preventScroll: true });
    return isCopied;
  }
}
