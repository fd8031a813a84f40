import { isContinued, joinTerminals, mergeItems } from "./merge-items.ts";
import type { TerminalView, ToolItem, TurnItem } from "./session-view.ts";

/** Positions of the items that later events can change, by their keys, and of the owners of terminals. */
type Positions = Map<string, number>;

/**
 * Positions for each list that was made here. Versions of a list share them: a position may be that of another version, so it counts
 * only if the item is there.
 */
const POSITIONS = new WeakMap<readonly TurnItem[], Positions>();

/** The items of a turn while a batch of events changes them. Copies the list once. */
export class ItemList {
  readonly #items: TurnItem[];
  #positions: Positions;
  /** Position of the last thought; -1 if there is none, null if it was not searched yet. */
  #lastThought: number | null = null;

  constructor(items: readonly TurnItem[]) {
    this.#items = [...items];
    this.#positions = POSITIONS.get(items) ?? positionsOf(items);
  }

  /** Returns the changed list. No further changes are allowed. */
  finish(): readonly TurnItem[] {
    POSITIONS.set(this.#items, this.#positions);
    return this.#items;
  }

  /** Adds an item, or changes the one that it belongs to. */
  add(item: TurnItem): void {
    const added = item.type === "tool" && item.terminals.length > 0 ? this.#withTerminals(item) : item;
    const index = this.#indexOf(added);
    const known = this.#items[index];
    if (known === undefined) {
      this.#mark(added, this.#items.length);
      this.#items.push(added);
    } else {
      this.#mark(added, index);
      this.#items[index] = mergeItems(known, added);
    }
  }

  /** Returns the position of the item that another one changes; -1 if it is a new one. */
  #indexOf(item: TurnItem): number {
    const last = this.#items.length - 1;
    switch (item.type) {
      case "text":
      case "subagent":
        return isContinued(this.#items[last], item) ? last : -1;
      case "thought": {
        if (item.startedAt !== undefined) return -1;
        this.#lastThought ??= this.#items.findLastIndex(({ type }) => type === "thought");
        const thought = this.#items[this.#lastThought];
        return thought?.type === "thought" && thought.endedAt === undefined ? this.#lastThought : -1;
      }
      case "note":
        return -1;
      default:
        return this.#find(item.key);
    }
  }

  #find(key: string): number {
    const index = this.#positions.get(key);
    if (index === undefined) return -1;
    return has(this.#items[index], key) ? index : this.#items.findIndex((item) => has(item, key));
  }

  #mark(item: TurnItem, index: number): void {
    if (item.type === "thought") this.#lastThought = index;
    for (const key of keysOf(item)) this.#positions.set(key, index);
  }

  /** Moves the terminals of a tool call to it, with the output that they had before the tool call was known. */
  #withTerminals(tool: ToolItem): ToolItem {
    const terminals = tool.terminals.map((terminal) => {
      const taken = this.#take(terminal.id, tool.key);
      return taken === undefined ? terminal : joinTerminals(taken, terminal);
    });
    return { ...tool, terminals };
  }

  /** Removes a terminal from its owner and returns it, unless it belongs to the given tool call. */
  #take(terminalId: string, toolKey: string): TerminalView | undefined {
    const key = terminalKey(terminalId);
    const index = this.#find(key);
    const owner = this.#items[index];
    if (owner === undefined || owner.key === toolKey) return undefined;
    if (owner.type === "tool") {
      this.#items[index] = { ...owner, terminals: owner.terminals.filter(({ id }) => id !== terminalId) };
      return owner.terminals.find(({ id }) => id === terminalId);
    }
    this.#remove(index);
    return owner.type === "terminal" ? owner.terminal : undefined;
  }

  /** Removes an item. The texts around it become one. */
  #remove(index: number): void {
    const [before, after] = [this.#items[index - 1], this.#items[index + 1]];
    if (before !== undefined && after !== undefined && isContinued(before, after)) {
      this.#items.splice(index - 1, 3, mergeItems(before, after));
    } else {
      this.#items.splice(index, 1);
    }
    this.#positions = positionsOf(this.#items);
    this.#lastThought = null;
  }
}

function positionsOf(items: readonly TurnItem[]): Positions {
  return new Map(items.flatMap((item, index) => keysOf(item).map((key) => [key, index])));
}

/** Returns the keys by which later events find an item. */
function keysOf(item: TurnItem): readonly string[] {
  switch (item.type) {
    case "tool":
      return [item.key, ...item.terminals.map(({ id }) => terminalKey(id))];
    case "terminal":
    case "request":
      return [item.key];
    default:
      return [];
  }
}

function has(item: TurnItem | undefined, key: string): boolean {
  return item !== undefined && keysOf(item).includes(key);
}

function terminalKey(id: string): string {
  return `terminal ${id}`;
}
