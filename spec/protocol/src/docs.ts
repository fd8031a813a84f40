import { getDeprecated, getDoc, type Program, type Type } from "@typespec/compiler";

/** Returns the documentation of a declaration. Its `#deprecated`, and those of its values, each add a paragraph of one line. */
export function docOf(program: Program, type: Type): string {
  const note = (label: string, target: Type | undefined) => {
    const reason = target && getDeprecated(program, target);
    return reason === undefined ? "" : `${label}: ${reason.replaceAll(/\s+/g, " ").trim() || "Do not use it."}`;
  };
  const members = type.kind === "Enum" ? [...type.members.values()] : [];
  const variants = type.kind === "Union" ? [...type.variants.values()] : [];
  const paragraphs = [
    getDoc(program, type),
    ...members.map((member) => note(`Deprecated value \`${member.value ?? member.name}\``, member)),
    ...variants.map((variant) => "value" in variant.type && note(`Deprecated value \`${variant.type.value}\``, variant)),
    note("Deprecated", type) || (type.kind === "Operation" && note("Deprecated", type.interface)),
  ];
  return paragraphs.filter(Boolean).join("\n\n");
}
