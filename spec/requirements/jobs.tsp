using Protocol;

namespace Diminuendo;

/** Jobs. */
@requirements("rest")
enum JobRules {
  /** Members without the permission `automation:write` can neither cancel jobs nor run them again. */
  `REST-JOB-1`,

  /** A cancelled job does not run until somebody runs it again. */
  `REST-JOB-2`,
}
