export const namespace = "Diminuendo";

/**
 * Implements `@journalEntries`, which adds the properties of a model to `JournalData`. TypeSpec cannot extend a model from another file.
 *
 * @param {import("@typespec/compiler").DecoratorContext} context
 * @param {import("@typespec/compiler").Model} entries
 */
export function $journalEntries({ program }, entries) {
  const [data] = program.resolveTypeReference("Diminuendo.JournalData");
  for (const [name, property] of entries.properties) {
    if (data.properties.has(name)) {
      program.reportDiagnostic({
        code: "duplicate-entry",
        severity: "error",
        message: `Entry type ${name} is declared twice.`,
        target: property,
      });
    }
    data.properties.set(name, program.checker.cloneType(property, { model: data, sourceProperty: property }));
  }
}

/**
 * Implements `@withoutContent`, which marks a type of entries that contain no chosen name, no text and no hash of a file. Auditors see only
 * these of a private session.
 *
 * @param {import("@typespec/compiler").DecoratorContext} context
 * @param {import("@typespec/compiler").ModelProperty} entry
 */
export function $withoutContent({ program }, entry) {
  program.stateMap(Symbol.for("Diminuendo.withoutContent")).set(entry, entry.name);
}
