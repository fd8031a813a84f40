import type { JSX } from "preact";
import { CopyButton } from "../content/code-block.tsx";

/** A URL of the gateway that has to be entered at the provider. */
export function UrlRow({ name, url }: { name: string; url: string }): JSX.Element {
  return (
    <fieldset class="setting provider-url" aria-label={name}>
      <div>
        <span>{name}</span>
        <code class="soft">{url}</code>
      </div>
      <CopyButton content={url} variant="normal" />
    </fieldset>
  );
}
