import type { FunctionComponent, JSX } from "preact";
import { useState } from "preact/hooks";
import { Later } from "../ui/later.tsx";
import type { FileDiffProps } from "./diff.tsx";

let loaded: FunctionComponent<FileDiffProps> | undefined;

async function load(): Promise<FunctionComponent<FileDiffProps>> {
  loaded = (await import("./diff.tsx")).FileDiff;
  return loaded;
}

/** `FileDiff` for the first page, which does not wait for its code. Only the first diffs show a placeholder. */
export function LaterFileDiff(props: FileDiffProps): JSX.Element {
  const [FileDiff] = useState(() => loaded);
  return FileDiff === undefined ? <Later load={load} properties={props} /> : <FileDiff {...props} />;
}
