import { algorithmWords } from "../../src/frontend/pluscal/words.ts";
import { symbols } from "../../src/frontend/syntax/scan.ts";
import { keywords } from "../../src/frontend/syntax/tokens.ts";

/** A rule of a TextMate grammar. Where two rules match at one place, the first one counts. */
interface Rule {
  readonly name?: string;
  readonly match?: string;
  readonly begin?: string;
  readonly end?: string;
  readonly include?: string;
  readonly captures?: Captures;
  readonly beginCaptures?: Captures;
  readonly endCaptures?: Captures;
  readonly patterns?: readonly Rule[];
}

type Captures = Readonly<Record<string, { readonly name?: string; readonly patterns?: readonly Rule[] }>>;

export interface Grammar {
  readonly name: string;
  readonly scopeName: string;
  readonly patterns: readonly Rule[];
  readonly repository: Readonly<Record<string, Rule>>;
}

const { raw } = String;
const words = (text: string): string => raw`\b(?:${text.trim().split(/\s+/).join("|")})\b`;
const oneOf = (texts: readonly string[]): string => texts.map(RegExp.escape).join("|");

const name = raw`[0-9_]*[A-Za-z]\w*`;
const moduleStart = raw`(-{4,} *MODULE)\s+(${name})\s*(-{4,})?`;
const algorithmStart = raw`(--)(?:(fair)\s+)?(algorithm)\s+(${name})(?=\s*(?:$|[{(\\]|(?:variables?|define|macro|procedure|process|fair|begin)\b))`;
const commentEdge = { "0": { name: "comment.block.tla" } };
const moduleHead: Captures = {
  "1": { name: "keyword.other.module.tla" },
  "2": { name: "entity.name.namespace.tla" },
  "3": { name: "keyword.other.module.tla" },
};
const moduleEnd: Captures = { "0": { name: "keyword.other.module.tla" } };

/** Parts that both grammars share. */
const shared = {
  comment: {
    patterns: [{ name: "comment.line.tla", match: raw`\\\*.*$` }, { include: "#block" }],
  },
  // The text carries the scope of comments, and not the whole comment: an algorithm inside is not a comment.
  block: {
    begin: raw`\(\*`,
    end: raw`\*\)`,
    beginCaptures: commentEdge,
    endCaptures: commentEdge,
    patterns: [
      { include: "#block" },
      { include: "#algorithm" },
      { name: "comment.block.tla", match: raw`(?:(?!\(\*|\*\)|${algorithmStart}).)+` },
    ],
  },
  literal: {
    patterns: [
      {
        name: "string.quoted.double.tla",
        match: raw`"(?:[^"\\]|\\.)*"?`,
        captures: { "0": { patterns: [{ name: "constant.character.escape.tla", match: raw`\\[ntrf\\"]` }] } },
      },
      { name: "constant.numeric.tla", match: raw`\\[bB][01]+\b|\\[oO][0-7]+\b|\\[hH][0-9a-fA-F]+\b` },
      { name: "constant.numeric.tla", match: raw`\b[0-9]+(?:\.[0-9]+)?\b` },
      { name: "constant.language.tla", match: words("TRUE FALSE") },
    ],
  },
} satisfies Record<string, Rule>;

const keywordsInLetters = [...keywords.keys()].filter((word) => /^\w+$/.test(word));
const signs = symbols().filter((text) => !/^(?:\\[A-Za-z].*|[()[\]{},_.:]|<<|>>_?|[⟨⟩]_?|\]_)$/.test(text));
const parameters = raw`(?:\((?:[^()]|\([^()]*\))*\)|\[[^\]=]*\])?`;

const expression: Rule = {
  patterns: [
    { include: "#comment" },
    { include: "#literal" },
    {
      match: raw`\b(EXTENDS)\s+((?:${name}\s*,\s*)*${name})?`,
      captures: {
        "1": { name: "keyword.other.tla" },
        "2": { patterns: [{ name: "entity.name.namespace.tla", match: raw`\w+` }] },
      },
    },
    {
      match: raw`\b(INSTANCE)\s+(${name})`,
      captures: { "1": { name: "keyword.other.tla" }, "2": { name: "entity.name.namespace.tla" } },
    },
    { name: "keyword.other.proof-step.tla", match: raw`<(?:[0-9]+|[+*])>(?:\w+\.*|[*-]\.*|\.*)` },
    { name: "keyword.operator.wordlike.tla", match: raw`\b[WS]F_` },
    { name: "keyword.other.tla", match: words(keywordsInLetters.join(" ")) },
    { name: "keyword.operator.wordlike.tla", match: words("SUBSET UNION DOMAIN ENABLED UNCHANGED") },
    { name: "support.type.tla", match: words("BOOLEAN STRING Nat Int Real") },
    { name: "entity.name.function.definition.tla", match: raw`\b${name}(?=\s*${parameters}\s*(?:==(?!=)|≜))` },
    { name: "variable.other.property.tla", match: raw`\b${name}(?=\s*(?:\|->|↦))|(?<=[\w\])']\.)${name}` },
    { name: "entity.name.function.tla", match: raw`\b${name}(?=\()` },
    { match: raw`\b${name}` },
    { name: "keyword.operator.wordlike.tla", match: raw`\\[A-Za-z]+` },
    { name: "keyword.other.module.tla", match: "-{4,}" },
    { match: "<<|>>_?" }, // brackets, and not two signs
    { name: "keyword.operator.tla", match: oneOf(signs) },
  ],
};

/** The colours of TLA+, with PlusCal in comments. */
export const tla: Grammar = {
  name: "TLA+",
  scopeName: "source.tla",
  patterns: [
    {
      begin: moduleStart,
      end: "(?!)", // a file is a module and, after it, text that means nothing
      beginCaptures: moduleHead,
      patterns: [{ include: "#after" }, { include: "#module" }, { include: "#expression" }],
    },
    { include: "#expression" },
  ],
  repository: {
    ...shared,
    expression,
    module: {
      begin: moduleStart,
      end: "={4,}",
      beginCaptures: moduleHead,
      endCaptures: moduleEnd,
      patterns: [{ include: "#module" }, { include: "#expression" }],
    },
    after: {
      begin: "={4,}",
      end: "(?!)",
      beginCaptures: moduleEnd,
      patterns: [{ include: "#module" }, { name: "comment.block.tla", match: raw`(?:(?!-{4,} *MODULE).)+` }],
    },
    algorithm: {
      begin: algorithmStart,
      end: raw`(?=\*+\))`,
      beginCaptures: {
        "1": { name: "keyword.other.pluscal" },
        "2": { name: "keyword.other.pluscal" },
        "3": { name: "keyword.other.pluscal" },
        "4": { name: "entity.name.function.definition.pluscal" },
      },
      patterns: [{ include: "#statement" }, { include: "#expression" }],
    },
    statement: {
      patterns: [
        { include: "#comment" },
        {
          match: raw`\b(process|procedure|macro)\b\s*\(?\s*(${name})`,
          captures: {
            "1": { name: "keyword.other.pluscal" },
            "2": { name: "entity.name.function.definition.pluscal" },
          },
        },
        {
          name: "keyword.other.pluscal",
          match: words([...algorithmWords].join(" ")),
        },
        { name: "variable.language.pluscal", match: words("self") },
        {
          match: raw`(?:^|(?<=[{;]))\s*(${name})(?=\s*:(?![=:>]))`,
          captures: { "1": { name: "entity.name.label.pluscal" } },
        },
        { name: "keyword.operator.assignment.pluscal", match: raw`:=|\|\|` },
      ],
    },
  },
};

/** The colours of TLC's configurations. */
export const config: Grammar = {
  name: "TLA+ configuration",
  scopeName: "source.tla.config",
  patterns: [
    { include: "#comment" },
    { include: "#literal" },
    {
      name: "keyword.other.tla",
      match: words(`CONSTANTS? INIT NEXT SPECIFICATION SYMMETRY VIEW ALIAS INVARIANTS? PROPERTY PROPERTIES CONSTRAINTS?
        ACTION_CONSTRAINTS? POSTCONDITIONS? CHECK_DEADLOCK _POSSIBLE _PERIODIC _RL_REWARD`),
    },
    { name: "variable.other.constant.tla", match: raw`\b${name}(?=\s*(?:=|<-|←))` },
    { match: raw`\b${name}` },
    { name: "keyword.operator.tla", match: "<-|←|=" },
  ],
  repository: {
    ...shared,
    block: {
      name: "comment.block.tla",
      begin: raw`\(\*`,
      end: raw`\*\)`,
      patterns: [{ include: "#block" }],
    },
  },
};
