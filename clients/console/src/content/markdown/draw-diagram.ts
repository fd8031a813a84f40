import mermaid from "mermaid";

/** A diagram as an image. */
export interface DrawnDiagram {
  readonly image: Blob;
  /** In pixels. */
  readonly width: number;
  readonly height: number;
}

// The text of a diagram cannot choose a theme, which might be unreadable on the page's background.
mermaid.initialize({ securityLevel: "strict", secure: ["securityLevel", "secure", "theme", "maxTextSize", "maxEdges"] });

/** Draws a Mermaid diagram. @throws Error with one line that explains why it cannot be drawn */
export async function drawDiagram(source: string, isDark: boolean): Promise<DrawnDiagram> {
  try {
    const { svg, width, height } = await mermaid.render("diagram", source, { config: { theme: isDark ? "dark" : "default" } });
    return { image: new Blob([svg], { type: "image/svg+xml" }), width, height };
  } catch (error) {
    throw new Error((error as Error).message.split("\n", 1)[0]);
  }
}
