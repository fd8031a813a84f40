/* The parts that the page of a session with a repository loads together. */

export { LandingBar } from "../landings/landing-bar.tsx";
export { TaskNote } from "../landings/task-note.tsx";
export { RepositoryLine } from "./repository-line.tsx";
export { RepositoryNotes, StartNote } from "./repository-notes.tsx";
export { WorkspaceLines } from "./workspace-lines.tsx";
