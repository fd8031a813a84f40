/** Header of a file in the input of `apply_patch`, which also runs as a command. Captures the action and the path. */
export const PATCHED_FILE = /^\*\*\* (Add File|Update File|Delete File|Move to): (.+)$/gm;
