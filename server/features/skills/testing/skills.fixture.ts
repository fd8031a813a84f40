import { type Fixture, uniqueName } from "../../../test/endpoints/fixture.ts";

function form(name: string): FormData {
  const body = new FormData();
  body.append("file", new Blob([`---\nname: ${name}\ndescription: ${uniqueName()}\n---\n`]), "SKILL.md");
  return body;
}

export default {
  requests: {
    "Skills.reset": async (tenant) => {
      const path = { skillId: (await tenant.call("Skills.create")).id };
      const body = { projectId: (await tenant.call("Projects.create")).id };
      await tenant.call("Skills.enable", { path, body });
      return { path, body };
    },
    "Skills.create": () => ({ body: form(uniqueName()) }),
    "Skills.replace": async (tenant) => {
      const { id, name } = await tenant.call("Skills.create");
      return { path: { skillId: id }, body: form(name) };
    },
  },
} satisfies Fixture;
