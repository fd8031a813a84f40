import type { FunctionComponent, JSX } from "preact";
import { useState } from "preact/hooks";
import { Button } from "./button.tsx";
import { Skeleton } from "./status.tsx";
import { useLoaded } from "./use-loaded.ts";

interface LazyProps<Properties extends object> {
  readonly load: () => Promise<FunctionComponent<Properties>>;
  readonly properties: Properties;
  /** Whether nothing is shown while it loads, as befits a dialog or a small part of a page. */
  readonly isQuiet?: boolean;
}

/** A page that is loaded when it is first needed. */
export function Lazy<Properties extends object>({ load, properties, isQuiet }: LazyProps<Properties>): JSX.Element | null {
  // A function would be called by the state that it is stored in.
  const { value, problem } = useLoaded(async () => ({ Page: await load() }), []);
  if (value !== null) return <value.Page {...properties} />;
  if (problem === null) return isQuiet ? null : <Skeleton lines={6} />;
  return (
    <div class="missing">
      <h1>The console was updated</h1>
      <Button variant="primary" onClick={() => location.reload()}>
        Reload
      </Button>
    </div>
  );
}

/** Returns a component whose code is loaded when it is first shown. Only its first instances show a placeholder. */
export function lazy<Properties extends object>(
  load: () => Promise<FunctionComponent<Properties>>,
  isQuiet = false,
): FunctionComponent<Properties> {
  let loaded: FunctionComponent<Properties> | undefined;
  const loadAndKeep = async () => {
    loaded = await load();
    return loaded;
  };
  return function Loaded(properties) {
    const [Component] = useState(() => loaded);
    return Component === undefined ? <Lazy load={loadAndKeep} properties={properties} isQuiet={isQuiet} /> : <Component {...properties} />;
  };
}
