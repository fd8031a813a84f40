import { expect, test } from "vitest";
import { harmlessConfig } from "./git-settings.ts";

test("the author and the remotes of a repository stay as they are", () => {
  const text =
    '[user]\n\tname = Ada Lövelace\n[remote "origin"]\n\turl = git@example.com:acme/site.git\n[branch "a/b"]\n\tremote = origin\n';
  expect(harmlessConfig(`# A comment\n${text}`)).toEqual({ text, isComplete: true });
});

test.each([
  "[core]\n\tfsmonitor = ./run",
  "[core] fsmonitor = ./run",
  "[core]\n\tworktree = /",
  "[include]\n\tpath = ../settings",
  '[filter "a"]\n\tclean = ./run',
  '[remote "origin"]\n\turl = ext::./run',
  '[remote "origin"]\n\turl = /home/ada/project',
  '[remote "origin"]\n\turl = https://ada:token@example.com/site.git',
  "[http]\n\textraheader = Authorization: Bearer token",
  "[user]\n\tname = Ada\\",
  "[user]\n\tname = Ada\r[core]\rpager = ./run",
])("a setting that runs a program, reads a folder or holds a secret is left out: %j", (text) => {
  expect(harmlessConfig(text)).toEqual({ text: "", isComplete: false });
});
