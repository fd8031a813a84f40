import { closeItems, reopenItems } from "./close-items.ts";
import type { TurnChange } from "./event-items.ts";
import { ItemList } from "./item-list.ts";
import type { ChangedFile, TurnView } from "./session-view.ts";

/** A turn while a batch of events changes it. Copies each of its parts once. */
export class TurnDraft {
  readonly #turn: TurnView;
  #fields: Omit<TurnView, "items" | "files">;
  #items: ItemList | null = null;
  #files: FileList | null = null;

  constructor(turn: TurnView) {
    this.#turn = turn;
    this.#fields = turn;
  }

  /** Returns the changed turn. No further changes are allowed. */
  finish(): TurnView {
    const { end } = this.#fields;
    const items = this.#items?.finish() ?? this.#turn.items;
    return {
      ...this.#fields,
      items: end === undefined ? items : closeItems(items, end),
      files: this.#files?.finish() ?? this.#turn.files,
    };
  }

  merge({ items = [], files = [], ...fields }: TurnChange): void {
    if (Object.keys(fields).length > 0) this.#set(fields);
    for (const item of reopenItems(items)) {
      this.#items ??= new ItemList(reopenItems(this.#turn.items));
      this.#items.add(item);
    }
    for (const file of files) {
      this.#files ??= new FileList(this.#turn.files);
      this.#files.add(file);
    }
  }

  /** The items contain the earlier text of a later part. */
  #set({ startedAt: later, usage, earlierText: _, ...fields }: Omit<TurnChange, "items" | "files">): void {
    const startedAt = this.#fields.startedAt ?? later;
    this.#fields = {
      ...this.#fields,
      ...fields,
      ...(startedAt === undefined ? {} : { startedAt }),
      ...(usage === undefined ? {} : { usage: { ...this.#fields.usage, ...usage } }),
    };
  }
}

/** Changed files while a batch of events changes them. Copies the list once. */
export class FileList {
  /** By path, in the order of their first change. */
  readonly #files: Map<string, ChangedFile>;

  constructor(files: readonly ChangedFile[]) {
    this.#files = new Map(files.map((file) => [file.path, file]));
  }

  /** Adds later changes to a file. */
  add(file: ChangedFile): void {
    const { first } = this.#files.get(file.path) ?? file;
    this.#files.set(file.path, { ...file, first });
  }

  finish(): readonly ChangedFile[] {
    return [...this.#files.values()];
  }
}
