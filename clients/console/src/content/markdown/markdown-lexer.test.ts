import type { Token, Tokens } from "marked";
import { expect, test } from "vitest";
import { type AlertToken, type FootnoteToken, type FormulaToken, MarkdownLexer } from "./markdown-lexer.ts";

/** Writes tokens as `type(content)`, and formulas as `inline(tex)`, `display(tex)` or `open(raw)`. */
function outline(tokens: readonly Token[] = []): string {
  return tokens
    .map((token) => {
      if (token.type === "space") return "";
      if (token.type === "br") return "\n";
      if (token.type === "formula") {
        const { raw, tex, isDisplay } = token as FormulaToken;
        return tex === null ? `open(${raw})` : `${isDisplay ? "display" : "inline"}(${tex.trim()})`;
      }
      if (token.type === "table") return (token as Tokens.Table).rows.map((row) => row.map((cell) => outline(cell.tokens)).join(" ; "));
      if (token.type === "list") return `list(${outline((token as Tokens.List).items)})`;
      if (token.type === "link") return `link(${(token as Tokens.Link).href})`;
      if (token.type === "footnoteReference") return `reference(${(token as FootnoteToken).label})`;
      const { tokens: inner, text = "" } = token as Partial<Tokens.Text>;
      const content = inner === undefined ? text : outline(inner);
      if (["paragraph", "text", "escape", "list_item"].includes(token.type)) return content;
      return `${token.type === "alert" ? (token as AlertToken).kind : token.type}(${content})`;
    })
    .join("");
}

const read = (text: string) => outline(new MarkdownLexer(true).lex(text));

test.each([
  ["$a_1 * b_1$ and $c_2 * d_2$", "inline(a_1 * b_1) and inline(c_2 * d_2)"],
  ["a/__init__.py, __tests__/b, __main__.py and __c__. _d_", "a/__init__.py, __tests__/b, __main__.py and strong(c). em(d)"],
  ["*see $a*b$ here*", "em(see inline(a*b) here)"],
  ["\\(x\\), $ y^2 $, $`z`$ and $$w$$", "inline(x), inline(y^2), inline(z) and display(w)"],
  ["H$_2$O, 3$\\times$4, the $n$th", "Hinline(_2)O, 3inline(\\times)4, the inline(n)th"],
  [
    "$2x + 1$, $5$, $O(n log n)$, $f'$, $x^*$, $[0, 1)$",
    "inline(2x + 1), inline(5), inline(O(n log n)), inline(f'), inline(x^*), inline([0, 1))",
  ],
  ["It costs $5, so $x = \\$5$.", "It costs $5, so inline(x = \\$5)."],
  ["设$x$为$\\text{速度}$。", "设inline(x)为inline(\\text{速度})。"],
  ["So:\n\\[\nS = \\{1\\} \\\\[2pt] T\n\\]\nDone", "So:display(S = \\{1\\} \\\\[2pt] T)Done"],
  ["So:\n$$\na\n=\nb\n- c\n$$", "So:display(a\n=\nb\n- c)"],
  ["$$\n\na\n\n$$", "display(a)"],
  ["So $$\na\n$$\nand $$\nb\n$$", "So display(a)\nand display(b)"],
  ["1. So:\n   $$\n   a\n   + b\n   $$", "list(So:display(a\n+ b))"],
  ["- So $$\n  a\n  $$", "list(So display(a))"],
  ["> $$\n> a\n> $$", "blockquote(display(a))"],
  ["\\begin{align}\na &= b\n\\end{align}", "display(\\begin{align}\na &= b\n\\end{align})"],
  ["\\[\na_1 * \\{b", "open(\\[\na_1 * \\{b)"],
  ["| a | b |\n|---|---|\n| $P(A|B)$ | $\\|x\\|$ |", "inline(P(A|B)) ; inline(\\|x\\|)"],
  ["|a|b|\n|---|---|\n|$5|6$|", "$5 ; 6$"],
  ["`$a$` and `\\(b\\)`", "codespan($a$) and codespan(\\(b\\))"],
  ["\\[1\\] Smith, a\\[i+1\\], \\$a\\$", "[1] Smith, a[i+1], $a$"],
  ["**注意：**这是**「重点」**的**Note:**です", "strong(注意：)这是strong(「重点」)的strong(Note:)です"],
  ["これは*（例）*と~~「旧」~~と**`a`**です", "これはem(（例）)とdel(「旧」)とstrong(codespan(a))です"],
  ["**중요(필수)**입니다", "strong(중요(필수))입니다"],
  ["**$148+ → $19**（省 **87%**，年省 ~$1,550）", "strong($148+ → $19)（省 strong(87%)，年省 ~$1,550）"],
  ["见https://example.com/a。然后", "见link(https://example.com/a)。然后"],
  ["[a](docs/my report.md:3)", "link(docs/my report.md:3)"],
  ["> [!WARNING]\n> - Hot\n\nAfter", "warning(list(Hot))After"],
  ["> [!tip] Use **it**\n> now", "tip(Use strong(it)\nnow)"],
  ["> [!OTHER]\n> a", "blockquote([!OTHER]\na)"],
  ["a[^1]\n[^1]: One\n\n    Two\n\nAfter", "areference(1)footnote(OneTwo)After"],
])("%j is read as %j", (text, expected) => {
  expect(read(text)).toBe(expected);
});

test.each([
  "From $5 to $10, or $5-$10, $5/$6 and $2k or $25k.",
  "It is 5$ or 10$, 5 $ + 3 $, US$ 680 and US$ 720.",
  "Pay $5 and get 10$ back",
  "Prices ($) and costs ($)",
  'Use "$" or "$".',
  "Rated $$ to $$$, or $$, $$$ and $$$$",
  "Set $HOME/$USER, $PATH:$HOME/bin, $A$B and $(pwd)/$(date)",
  // biome-ignore lint/suspicious/noTemplateCurlyInString: variables of a shell
  "Use ${A}${B}, ${A}-${B}, $? and $@, $1,$2 or $PROJECT_DIR$",
  "Read $_GET/$_POST and $user->$field",
  "Run echo $$ and kill $$ later",
  "$ npm test\n$ npm start",
  "价格$5，成本$6，共11$。",
  "需要3~5天，或7~10天，2 * 3 * 4",
])("%j stays text", (text) => {
  expect(read(text)).toBe(text);
});
