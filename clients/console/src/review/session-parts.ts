/* The parts that the page of a session with a repository loads together. */

export { TaskNote } from "../landings/task-note.tsx";
export { LandingBar } from "./landing-bar.tsx";
export { RepositoryLine } from "./repository-line.tsx";
export { RepositoryNotes, StartNote } from "./repository-notes.tsx";
export { WorkspaceLines } from "./workspace-lines.tsx";
