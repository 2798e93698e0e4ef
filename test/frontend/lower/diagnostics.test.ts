import { expect, test } from "vitest";
import { lowerTexts, printDiagnostic, type Texts } from "./lower-text.ts";

/** Lowers `texts`, which must be refused (or warned about) with exactly these findings. */
function check(texts: Texts, expected: readonly string[]): void {
  const { lowered, diagnostics, sources } = lowerTexts(texts);
  expect(diagnostics.map((diagnostic) => printDiagnostic(sources, diagnostic))).toEqual(expected);
  expect(lowered === null).toBe(diagnostics.some(({ severity }) => severity === "error"));
}

const redefined = "rename one of them; TLA+ has no shadowing";
const rows: readonly { readonly name: string; readonly texts: Texts; readonly expected: readonly string[] }[] = [
  {
    name: "several unknown names in the order of the text",
    texts: { Root: "VARIABLE counter\nA == countr + 1\nB == foo(2)" },
    expected: [
      "E220 Root «countr» unknown name 'countr' | did you mean 'counter'?",
      "E221 Root «+» unknown operator '+' | is EXTENDS Integers missing?",
      "E220 Root «foo» unknown name 'foo' | declare or define it, or add its module to EXTENDS",
    ],
  },
  {
    name: "one finding for each unknown name of a module, at its first use",
    texts: {
      Root: "EXTENDS M\nVARIABLE x\nNext == x' = y /\\ y' = y\nInit == x = 0 /\\ y = z\nA == 1 + 2 + 3",
      M: "B == y",
    },
    expected: [
      "E220 M «y» unknown name 'y' | declare or define it, or add its module to EXTENDS",
      "E220 Root «y» unknown name 'y' (and 3 more uses) | declare or define it, or add its module to EXTENDS",
      "E220 Root «z» unknown name 'z' | declare or define it, or add its module to EXTENDS",
      "E221 Root «+» unknown operator '+' (and 1 more use) | is EXTENDS Integers missing?",
    ],
  },
  {
    name: "standard operators name their module",
    texts: { Root: "A(s) == Len(s)\nB(S) == Cardinality(S)\nC == 1 :> 2" },
    expected: [
      "E220 Root «Len» unknown name 'Len' | is EXTENDS Sequences missing?",
      "E220 Root «Cardinality» unknown name 'Cardinality' | is EXTENDS FiniteSets missing?",
      "E221 Root «:>» unknown operator ':>' | is EXTENDS TLC missing?",
    ],
  },
  {
    name: "an unknown comparison as most specs write it",
    texts: { Root: "A == 1 <= 2" },
    expected: ["E221 Root «<=» unknown operator '<=' | is EXTENDS Integers missing?"],
  },
  {
    name: "used before its definition",
    texts: { Root: "A == B\nB == B" },
    expected: [
      "E222 Root «B» 'B' is used before it is defined | move the definition up, or declare it with RECURSIVE when it refers to itself",
      "E222 Root «B» 'B' is used before it is defined | move the definition up, or declare it with RECURSIVE when it refers to itself",
    ],
  },
  {
    name: "numbers of arguments",
    texts: { Root: "F(x) == x\nG == 1\nA == F(1, 2)\nB == G(3)\nC == F" },
    expected: [
      "E223 Root «F» 'F' takes 1 argument, but is given 2",
      "E223 Root «G» 'G' takes no arguments, but is given 1",
      "E223 Root «F» 'F' takes 1 argument, but is given 0",
    ],
  },
  {
    name: "brackets of operators and functions",
    texts: {
      Root: "EXTENDS Sequences\nCONSTANT C\nVARIABLE pc\nEnter(p) == p\nI == INSTANCE M\nf[x \\in {1}] == x\ng == [x \\in {1} |-> x]\nA == pc(1) = C(1)\nB(b) == f(1) = g(1) /\\ b(2)\nD == Enter[1]\nE == I!Op[1, 2]\nF == Len[pc]",
      M: "Op(a, b) == a",
    },
    expected: [
      "E223 Root «pc» 'pc' takes no arguments, but is given 1 | a function takes its arguments in square brackets: pc[...]",
      "E223 Root «C» 'C' takes no arguments, but is given 1 | a function takes its arguments in square brackets: C[...]",
      "E223 Root «f» 'f' takes no arguments, but is given 1 | a function takes its arguments in square brackets: f[...]",
      "E223 Root «g» 'g' takes no arguments, but is given 1 | a function takes its arguments in square brackets: g[...]",
      "E223 Root «b» 'b' takes no arguments, but is given 1 | a function takes its arguments in square brackets: b[...]",
      "E223 Root «Enter» 'Enter' takes 1 argument, but is given 0 | an operator takes its arguments in parentheses: Enter(...)",
      "E223 Root «Op» 'Op' takes 2 arguments, but is given 0 | an operator takes its arguments in parentheses: Op(...)",
      "E223 Root «Len» 'Len' takes 1 argument, but is given 0 | an operator takes its arguments in parentheses: Len(...)",
    ],
  },
  {
    name: "spellings of other languages",
    texts: { Root: "VARIABLE x\nA == x := true\nB == x && False\nC == x || boolean\nD == not(x)" },
    expected: [
      "E221 Root «:=» unknown operator ':=' | equality is written '='; only PlusCal has ':='",
      "E220 Root «true» unknown name 'true' | write TRUE in capitals",
      "E221 Root «&&» unknown operator '&&' | conjunction is written '/\\'",
      "E220 Root «False» unknown name 'False' | write FALSE in capitals",
      "E221 Root «||» unknown operator '||' | disjunction is written '\\/'",
      "E220 Root «boolean» unknown name 'boolean' | write BOOLEAN in capitals",
      "E220 Root «not» unknown name 'not' | negation is written '~'",
    ],
  },
  {
    name: "'!=' before a minus sign reads as a selector",
    texts: { Root: "EXTENDS Integers\nVARIABLE x\nf == 1\nA == x != -1\nB == f != -1" },
    expected: [
      "E237 Root «x !=» 'x' is not a module instance, so '!' cannot follow it | inequality is written '#' or '/='",
      "E242 Root «f !=» 'f' has no subexpression '!=' | inequality is written '#' or '/='",
    ],
  },
  {
    name: "operators and expressions as arguments",
    texts: {
      Root: "F(G(_)) == G(1)\nH(x, y) == x\nA == F(2)\nB == F(H)\nC == H(LAMBDA x : x, 1)\nD == F(LAMBDA u, v : u)",
    },
    expected: [
      "E227 Root «2» 'argument 1 of F' must be an operator that takes 1 argument, but is given an expression | pass the name of an operator, or LAMBDA x : e",
      "E229 Root «H» 'argument 1 of F' must be an operator that takes 1 argument; 'H' has a different signature",
      "E228 Root «LAMBDA x : x» LAMBDA is an operator where an expression is expected",
      "E229 Root «LAMBDA u, v : u» 'argument 1 of F' must be an operator that takes 1 argument; this LAMBDA has a different signature",
    ],
  },
  {
    name: "names are defined once, also as parameters and bound variables",
    texts: {
      Root: "VARIABLE x\nx == 1\nF(x) == x\nA == \\E x \\in {} : TRUE\nB(p) == \\E p \\in {} : TRUE\nDOMAIN_ == 1",
    },
    expected: [
      `E224 Root «x» 'x' is defined or declared twice | ${redefined}`,
      `E224 Root «x» 'x' is defined or declared twice | ${redefined}`,
      `E224 Root «x» 'x' is defined or declared twice | ${redefined}`,
      `E224 Root «p» 'p' is defined or declared twice | ${redefined}`,
    ],
  },
  {
    name: "the same definition may come by two ways",
    texts: { Root: "EXTENDS M, N\nA == Shared", M: "EXTENDS S", N: "EXTENDS S", S: "Shared == 1" },
    expected: [],
  },
  {
    name: "two definitions of one name from two modules",
    texts: { Root: "EXTENDS M, N\nA == F", M: "F == 1", N: "F == 2" },
    expected: ["W225 Root «N» 'F' is imported from two modules; the first is used"],
  },
  {
    name: "a name that a library module only passes on gives way to one of the user's",
    texts: {
      Root: "EXTENDS M, N, SequencesExt\nMin(a, b) == a\nA == LET Max == 1 IN {Range, Min(1, Max)} \\union {Inverse : Inverse \\in {1}}",
      M: "EXTENDS SequencesExt\nB == Restrict(<<1>>, {})",
      N: "Range == 2",
    },
    expected: [],
  },
  {
    name: "a name of a library module that the user extends does not",
    texts: { Root: "EXTENDS SequencesExt, Functions\nRange == 1\nReverse == 2\nMin == 3" },
    expected: [
      `E224 Root «Range» 'Range' is defined or declared twice | ${redefined}`,
      `E224 Root «Reverse» 'Reverse' is defined or declared twice | ${redefined}`,
    ],
  },
  {
    name: "LOCAL is not exported",
    texts: { Root: "EXTENDS M\nI == INSTANCE M\nA == F\nB == I!F", M: "LOCAL F == 1\nG == F" },
    expected: [
      "E220 Root «F» unknown name 'F' | declare or define it, or add its module to EXTENDS",
      "E238 Root «F» module 'M' does not export 'F' | LOCAL definitions and declarations are not exported",
    ],
  },
  {
    name: "INSTANCE must replace everything, and only what there is",
    texts: { Root: "I == INSTANCE M WITH N <- 1, Q <- 2, N <- 3", M: "CONSTANT N\nVARIABLE v" },
    expected: [
      "E230 Root «INSTANCE M WITH N <- 1, Q <- 2, N <- 3» INSTANCE M has no substitution for 'v', and that name is not defined here | add WITH name <- expression",
      "E231 Root «Q» 'Q' is not a CONSTANT or VARIABLE of module 'M'",
      "E232 Root «N» 'N' is substituted twice",
    ],
  },
  {
    name: "instances are not operators",
    texts: { Root: "I == INSTANCE M\nA == I\nB == A!x", M: "F == 1" },
    expected: [
      "E236 Root «I» 'I' is an instance of a module, not an operator | name one of its operators: I!Op",
      "E237 Root «A!x» 'A' is not a module instance, so '!' cannot follow it",
    ],
  },
  {
    name: "RECURSIVE without or with another definition",
    texts: { Root: "RECURSIVE F(_), G(_)\nF(x, y) == x" },
    expected: [
      "E233 Root «G» 'G' is declared RECURSIVE but not defined",
      "E234 Root «F» the definition of 'F' does not match its RECURSIVE declaration",
    ],
  },
  {
    name: "@ and records",
    texts: { Root: "A == [a |-> 1, a |-> 2]" },
    expected: ["E240 Root «a» 'a' is given twice in one record"],
  },
  {
    name: "errors of unused definitions in an instanced module, once",
    texts: {
      Root: "I == INSTANCE M WITH N <- 1\nJ == INSTANCE M WITH N <- 2",
      M: "CONSTANT N\nF == nothing\nLOCAL G == nothing2",
    },
    expected: [
      "E220 M «nothing» unknown name 'nothing' | declare or define it, or add its module to EXTENDS",
      "E220 M «nothing2» unknown name 'nothing2' | declare or define it, or add its module to EXTENDS",
    ],
  },
  {
    name: "errors in theorems and substitutions",
    texts: { Root: "I == INSTANCE M WITH N <- what\nTHEOREM thing", M: "CONSTANT N" },
    expected: [
      "E220 Root «what» unknown name 'what' | declare or define it, or add its module to EXTENDS",
      "E220 Root «thing» unknown name 'thing' | declare or define it, or add its module to EXTENDS",
    ],
  },
  {
    name: "double primes, written and through definitions",
    texts: {
      Root: "VARIABLE x\nA == x''\nB == x'\nC == B'\nD(p) == p'\nE == D(x')\nF(G(_)) == G(x')\nH == F(LAMBDA u : u')",
    },
    expected: [
      "E401 Root «x''» the operand of ' is an action; only a constant or a state function can be primed | is a prime written twice, perhaps once in a definition that is used here?",
      "E401 Root «B'» the operand of ' is an action; only a constant or a state function can be primed | is a prime written twice, perhaps once in a definition that is used here?",
      "E403 Root «x'» 'p' of D is given an action, but can be at most a state function",
      "E403 Root «F(LAMBDA u : u')» 'u' of LAMBDA is given an action, but can be at most a state function",
    ],
  },
  {
    name: "temporal operators",
    texts: {
      Root: "VARIABLE x\nA == [](x' = x)\nB == <>(x' = x)\nC == (x' = x) ~> TRUE\nD == {[]TRUE}\nE == \\A y \\in {x'} : []TRUE\nF == [x' = x]_(x')\nG == ENABLED []TRUE",
    },
    expected: [
      "E405 Root «[](x' = x)» [] is followed by an action that is not of the form [A]_v | write [][A]_v, which allows stuttering steps",
      "E406 Root «<>(x' = x)» <> is followed by an action that is not of the form <<A>>_v | write <><<A>>_v",
      "E407 Root «x' = x» an operand of ~> is an action, where a temporal formula or a state predicate is needed",
      "E402 Root «[]TRUE» an operand of {...} is a temporal formula, but can be at most an action",
      "E408 Root «{x'}» the bounding set of a quantified temporal formula must not contain a prime",
      "E402 Root «x'» an operand of the subscript is an action, but can be at most a state function",
      "E402 Root «[]TRUE» an operand of ENABLED is a temporal formula, but can be at most an action",
    ],
  },
  {
    name: "assumptions are constant",
    texts: { Root: "VARIABLE x\nASSUME x = 1" },
    expected: [
      "E404 Root «x = 1» an ASSUME must be a constant formula, but this is a state function | an assumption cannot mention variables",
    ],
  },
  {
    name: "levels of what INSTANCE substitutes",
    texts: {
      Root: "VARIABLE x\nI == INSTANCE M WITH N <- x, v <- x'\nJ == INSTANCE C WITH K <- x'",
      M: "CONSTANT N\nVARIABLE v",
      C: "CONSTANT K\nF == K",
    },
    expected: [
      "E409 Root «INSTANCE M WITH N <- x, v <- x'» INSTANCE M replaces 'N' by a state function, but it can be at most a constant",
      "E409 Root «INSTANCE M WITH N <- x, v <- x'» INSTANCE M replaces 'v' by an action, but it can be at most a state function",
    ],
  },
  {
    name: "modules that are not there, cycles, wrong names",
    texts: {
      Root: "EXTENDS Missing, A\nI == INSTANCE Other",
      A: "EXTENDS B",
      B: "EXTENDS A",
      Other: "---- MODULE Another ----\n====",
    },
    expected: [
      "E202 Root «Missing» module 'Missing' is not found | looked for Missing.tla in dir, the current directory, and among the built-in modules; --library DIR adds a directory",
      "E203 B «A» circular module dependency: A -> B -> A | move the shared definitions into a third module",
      "E204 Root «Other» the file 'dir/Other.tla' does not contain module 'Other' | a module M belongs in the file M.tla",
    ],
  },
];

test.each(rows)("$name", ({ texts, expected }) => check(texts, expected));
