import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { readWorkspaceImage } from "../gateway/workspace-files.ts";
import { useLoaded } from "../ui/use-loaded.ts";

interface ChangedImageProps {
  readonly sessionId: string;
  readonly path: string;
  /** Its media type. */
  readonly type: string;
  /** Loads it again when it changes. */
  readonly tree: string;
}

/** A changed image as it is in the workspace now. */
export function ChangedImage({ sessionId, path, type, tree }: ChangedImageProps): JSX.Element {
  const { value: source } = useLoaded(() => readWorkspaceImage(sessionId, path, type), [tree]);
  const [broken, setBroken] = useState<string | null>(null);
  if (source === null || source === broken) return <p class="soft padded">This file is not text.</p>;
  return (
    <figure class="changed-image">
      <img src={source} alt={path} onError={() => setBroken(source)} />
      <figcaption class="soft">As it is in the workspace now</figcaption>
    </figure>
  );
}
