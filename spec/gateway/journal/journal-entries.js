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
