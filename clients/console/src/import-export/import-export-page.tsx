import type { JSX } from "preact";
import { identity, may } from "../gateway/client.ts";
import { SettingsFrame } from "../settings/settings-frame.tsx";
import { Exports } from "./exports.tsx";
import { Imports } from "./imports.tsx";

/** Exports into archives, and imports of archives and of conversations from other products. */
export function ImportExportPage(): JSX.Element {
  return (
    <SettingsFrame>
      {identity.value !== null && <Exports />}
      {may("session:create") && may("file:write") && <Imports />}
    </SettingsFrame>
  );
}
