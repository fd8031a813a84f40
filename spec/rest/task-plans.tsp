using Protocol;

namespace Diminuendo;

/** A job that is split into tasks. Clients start a session and a landing for each task. */
@published
model TaskPlan {
  /** Short name of the whole job, in one line. */
  @minLength(1)
  @maxLength(100)
  @pattern("^\\S(.*\\S)?$")
  name: string;

  /** The tasks of the job. */
  @minItems(1)
  @maxItems(20)
  tasks: {
    /** Name of the task in one line, unique in the plan. It becomes the name of its session. */
    @minLength(1)
    @maxLength(100)
    @pattern("^\\S(.*\\S)?$")
    name: string;

    /** Everything that the task's agent is told: the goal of the job, and what this task has to do. */
    @minLength(1)
    @maxLength(20000)
    @pattern("\\S")
    prompt: string;

    /** Names of the tasks that have to land before this one starts. */
    @maxItems(20)
    after: string[];

    /** Paths of the existing test files that the task may change or delete. New tests need no entry. */
    @maxItems(100)
    changesTests?: string[];

    /** Type of another agent for this task. Absent unless the user has asked for one. */
    agent?: string;

    /** Name or ID of another registered repository for this task. Absent unless the user has asked for one. */
    repository?: string;
  }[];
}
