import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { Markdown } from "../content/markdown/markdown.tsx";
import { downloadWorkspaceFile } from "../gateway/workspace-files.ts";
import { PART_BYTES, type PresentContent } from "../open-files/load-content.ts";
import type { WorkspaceFile } from "../open-files/workspace-file.ts";
import { quote } from "../page/drafts.ts";
import { bytes } from "../page/format.ts";
import { attempt } from "../page/problems.ts";
import { PreviewFrame } from "../preview/preview-frame.tsx";
import { Button } from "../ui/button.tsx";
import { SourceView } from "./source-view.tsx";

interface FileContentProps {
  readonly file: WorkspaceFile;
  readonly content: PresentContent;
  /** Whether Markdown, SVG and HTML are shown as text. */
  readonly isSource: boolean;
  /** See `SourceView`. */
  readonly line: number | undefined;
  readonly target: object;
  readonly canQuote: boolean;
}

export function isMarkdown(path: string): boolean {
  return /\.(md|markdown)$/i.test(path);
}

export function isHtml(path: string): boolean {
  return /\.html?$/i.test(path);
}

/** The content of a file, in the form that suits its type. Nothing in it runs on the console's origin: SVG is an image, HTML a preview. */
export function FileContent({ file: { sessionId, path }, content, isSource, line, target, canQuote }: FileContentProps): JSX.Element {
  const { size, image, isPart, text: decoded } = content;
  if (image !== null && !isSource) return <ImageView key={image} source={image} path={path} size={size} />;
  if (isHtml(path) && !isSource) return <PreviewFrame sessionId={sessionId} target={{ path }} title={path} revision={content.etag} />;
  if (decoded === null) {
    return (
      <div class="file-note">
        <p>This file cannot be shown here ({bytes(size)}).</p>
        <Button variant="primary" onClick={() => attempt(downloadWorkspaceFile(sessionId, path))}>
          Download
        </Button>
      </div>
    );
  }
  if (isMarkdown(path) && !isSource && !isPart) {
    return (
      // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus
      <div class="file-body rendered" tabIndex={0}>
        <Markdown text={decoded.text} sessionId={sessionId} path={path} />
      </div>
    );
  }
  return (
    <>
      {isPart && (
        <p class="file-notice">
          Only the first {bytes(PART_BYTES)} of {bytes(size)} are shown. Download the file to read all of it.
        </p>
      )}
      {decoded.encoding === "unknown" && (
        <p class="file-notice">
          This file is not UTF-8 or UTF-16. It is shown as Windows-1252, which may be wrong, so it cannot be edited here.
        </p>
      )}
      <SourceView
        code={decoded.text}
        path={path}
        line={line}
        target={target}
        onQuote={canQuote ? (number, quoted) => quote(sessionId, path, number, quoted) : undefined}
      />
    </>
  );
}

function ImageView({ source, path, size }: { source: string; path: string; size: number }): JSX.Element {
  const [dimensions, setDimensions] = useState<string | null>("");
  if (dimensions === null) return <p class="file-note">The browser cannot read this image ({bytes(size)}).</p>;
  return (
    <figure class="file-image">
      <img
        src={source}
        alt={path}
        onLoad={({ currentTarget }) => setDimensions(`${currentTarget.naturalWidth} × ${currentTarget.naturalHeight} · `)}
        onError={() => setDimensions(null)}
      />
      <figcaption class="soft">{dimensions + bytes(size)}</figcaption>
    </figure>
  );
}
