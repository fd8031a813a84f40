/** Texts about projects and the repositories of the GitHub integration, which are loaded when they are needed. */
export const projectsText = {
  cancel: "Cancel",
  save: "Save",
  edit: "Edit",
  delete: "Delete",

  // Repositories
  chooseRepository: "Choose a repository",
  repositories: "Repositories",
  findRepository: "Find a repository",
  withoutRepository: "Without a repository",
  branch: "Branch",
  chooseAnother: "Choose another",
  useRepository: "Use this repository",
  orIssue: "Or begin with an issue",
  issuePrompt: (title: string, body: string, url: string) => [title, body.trim(), url].filter((part) => part !== "").join("\n\n"),

  // Projects
  projectsWhy: "Projects group sessions, and say what new ones begin with.",
  noProjects: "No projects yet.",
  findProject: "Find a project",
  createProject: "Create a project",
  newTask: "New task",
  newTaskIn: (name: string) => `New task in ${name}`,
  editProject: (name: string) => `Edit ${name}`,
  deleteProject: (name: string) => `Delete ${name}`,
  deleteTitle: (name: string) => `Delete ${name}?`,
  sessionsStay: "Its sessions stay. Its settings are deleted.",
  name: "Name",
  about: "Description (optional)",
  agent: "Agent of new sessions",
  anyAgent: "Any",
  registered: "Registered repository",
  none: "None",
  repository: "Repository of new sessions (optional)",
  repositoryHint: "At GitHub, like acme/website or acme/website@main.",
  noDefaults: "New sessions begin without a repository, with any agent.",
};
