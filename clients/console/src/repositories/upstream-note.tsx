import type { JSX } from "preact";
import { upstreamText } from "../../../shared/upstream-text.ts";
import { visibleText } from "../content/visible-text.tsx";
import { rest } from "../gateway/rest.ts";
import { useWindowFocus } from "../page/reloading.ts";
import { Button } from "../ui/button.tsx";
import { useLoaded } from "../ui/use-loaded.ts";
import { choice, choose } from "./source-choice.ts";

/** Minimum time between fetches, in ms. A fetch can ask the person to unlock a key, after which the window gets the focus again. */
const PAUSE_MS = 20_000;

/** Shows that a new task starts from the upstream of a folder, or that it may lack commits of it. */
export function UpstreamNote({ repositoryId }: { repositoryId: string }): JSX.Element | null {
  const { value, reload } = useLoaded(async () => ({ ...(await rest.repositories.upstream({ repositoryId })).body, time: Date.now() }), []);
  useWindowFocus(() => value !== null && Date.now() - value.time > PAUSE_MS && reload());
  const { keepsFolder } = choice.value;
  const upstream = value?.upstream;
  const text = keepsFolder ? "The task starts from your folder as it is." : upstream && upstreamText(upstream);
  if (!text) return null;
  return (
    <p class="soft" role="status">
      {visibleText(text)}{" "}
      {(keepsFolder || (upstream?.ahead === 0 && upstream.behind > 0)) && (
        <Button size="small" onClick={() => choose({ keepsFolder: !keepsFolder })}>
          {keepsFolder ? "Use the upstream" : "Use my folder"}
        </Button>
      )}
    </p>
  );
}
