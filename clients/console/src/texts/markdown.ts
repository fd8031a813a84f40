/** Texts that the console adds to Markdown. */
export const markdownText = {
  alerts: { note: "Note", tip: "Tip", important: "Important", warning: "Warning", caution: "Caution" },
  footnotes: "Footnotes",
  footnote: (number: number) => `Footnote ${number}`,
  backToReference: (number: number) => `Back to reference ${number}`,
  diagram: "Diagram",
  enlarge: "Enlarge",
  showSource: "Show source",
  showDiagram: "Show diagram",
  cannotDraw: (reason: string) => `This diagram cannot be drawn. ${reason}`,
} as const;
