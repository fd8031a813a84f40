/** Texts of the field for messages, and those that it writes for the agent. */
export const composerText = {
  files: "Files",
  noFiles: "No file matches.",
  notAllFiles: "There are too many files to search all of them.",
  filesFailed: (reason: string) => `Files cannot be searched. ${reason}`,
  onlyFiles: (names: readonly string[]) => `See the attached ${names.length === 1 ? "file" : "files"}: ${names.join(", ")}`,
  restIsAttached: (name: string) => `[This message is too long to be shown here. The attached file ${name} has all of it.]`,
};
