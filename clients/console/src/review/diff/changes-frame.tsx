import { computed } from "@preact/signals";
import ListTree from "lucide/dist/esm/icons/list-tree.mjs";
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { isExtraWide, isPhone } from "../../page/layout.ts";
import { prefer, preferences } from "../../page/preferences.ts";
import { route } from "../../page/router.ts";
import { stored } from "../../page/stored.ts";
import { IconButton } from "../../ui/button.tsx";
import { Drawing } from "../../ui/icon.tsx";
import { Menu } from "../../ui/menu.tsx";
import { Switch } from "../../ui/switch.tsx";
import { ListedFiles } from "../findings/finding-card.tsx";
import { ChangedTree } from "./changed-tree.tsx";
import { FileList } from "./file-list.tsx";
import { setFolded } from "./folding.ts";
import type { ListedFile } from "./listed-file.ts";
import { useNavigation } from "./use-navigation.ts";

/** Whether diffs show both versions side by side. */
export const isSplit = computed(() => preferences.value.splitDiff && !isPhone.value);

/** Number of files from which the tree is shown, until the person chooses. */
const TREE_FILES = 4;

const prefersTree = stored("console.changedTree", (json) => (typeof json === "boolean" ? json : null));

interface ChangesFrameProps<File> {
  readonly sessionId: string;
  /** The controls that choose what is compared, and act on it. */
  readonly scope: ComponentChildren;
  /** Further entries of the menu with the layout. */
  readonly options?: ComponentChildren;
  /** Sorted by path. */
  readonly files: readonly File[];
  /** Returns the section of a file, with a key. */
  readonly draw: (file: File) => ComponentChildren;
  /** The path of each note of other people, which the tree counts. */
  readonly noted?: readonly string[];
  /** Shown below the files. */
  readonly footer?: ComponentChildren;
  /** Shown above the files. */
  readonly children: ComponentChildren;
}

/** The tab Changes: the choice of what is compared and of the layout, the tree of the files, and a list of their diffs that scrolls. */
export function ChangesFrame<File extends ListedFile>({
  sessionId,
  scope,
  options,
  files,
  draw,
  noted = [],
  footer,
  children,
}: ChangesFrameProps<File>): JSX.Element {
  const scroller = useRef<HTMLDivElement>(null);
  const { current, wanted, goTo } = useNavigation(sessionId, files, scroller);
  // A phone has room for the tree only while a file is chosen.
  const [isChoosing, setChoosing] = useState(false);
  const hasTree =
    files.length > 1 && (isPhone.value ? isChoosing : (prefersTree.current.value ?? (isExtraWide.value && files.length >= TREE_FILES)));
  const choose = (path: string) => {
    goTo({ path, takesFocus: isPhone.value });
    setChoosing(false);
  };
  const linked = new URLSearchParams(location.search).get("file");
  useEffect(() => {
    if (linked !== null) goTo({ path: linked, takesFocus: false });
  }, [route.value]);
  const reveal = (path: string, note: string) => {
    for (const file of files) if (file.path === path) setFolded(file, false);
    goTo({ path, note, takesFocus: true });
  };
  return (
    <div class="changes">
      <div class="diff-tools">
        {files.length > 1 && (
          <IconButton
            label="Tree of changed files"
            aria-pressed={hasTree}
            onClick={() => (isPhone.value ? setChoosing : prefersTree.set)(!hasTree)}
          >
            <Drawing node={ListTree} size={16} />
          </IconButton>
        )}
        {scope}
        {(options || !isPhone.value) && (
          <Menu label="View options" icon="options">
            {!isPhone.value && (
              <Switch
                label="Layout of diffs"
                value={isSplit.value ? "split" : "unified"}
                choices={[
                  { value: "unified", name: "Unified" },
                  { value: "split", name: "Split" },
                ]}
                onChange={(layout) => prefer({ splitDiff: layout === "split" })}
              />
            )}
            {options}
          </Menu>
        )}
      </div>
      <div class="changes-body">
        {hasTree && <ChangedTree sessionId={sessionId} files={files} noted={noted} current={current} onChoose={choose} />}
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to take the focus */}
        <div ref={scroller} class="pane-scroller" tabIndex={0}>
          <ListedFiles.Provider value={{ files, reveal }}>{children}</ListedFiles.Provider>
          <FileList sessionId={sessionId} files={files} wanted={wanted} draw={draw} />
          {footer}
        </div>
      </div>
    </div>
  );
}
