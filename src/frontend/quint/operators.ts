/**
 * The TLA+ translation of a built-in operator of Quint. `text` has these placeholders:
 * - `$0`, `$1`, ...: an argument, in parentheses if needed;
 * - `#0`, `#1`, ...: an argument without parentheses;
 * - `%x`, with any letter: a fresh name;
 * - `%0`, `%1`: the parameters of the last argument, if that is an operator, whose placeholder then stands for its
 *   body;
 * - a newline: an optional line break, indented by the spaces after it.
 */
export interface Template {
  readonly text: string;
  /** Set if the last argument is an operator: its number of parameters. */
  readonly arity?: 1 | 2;
  /** The text needs no parentheses as an operand. */
  readonly closed?: true;
  /** The operator is undefined for some arguments. */
  readonly partial?: true;
  /** The operator makes an action or a temporal formula. */
  readonly temporal?: true;
}

const infix = (symbol: string): Template => ({ text: `$0\n  ${symbol} $1` });
const closed = (text: string, arity?: 1 | 2): Template => ({ text, arity, closed: true });
const partial = (template: Template): Template => ({ ...template, partial: true });
const temporal = (template: Template): Template => ({ ...template, temporal: true });

/** The instances that the templates use: the name of each, and the module that it instantiates. */
export const instances: ReadonlyMap<string, string> = new Map([
  ["SetsExt", "FiniteSetsExt"],
  ["SeqsExt", "SequencesExt"],
  ["Symbolic", "Apalache"],
]);

/** The operators with a fixed number of arguments, as Quint's language manual defines them in TLA+. */
export const operators: ReadonlyMap<string, Template> = new Map(
  Object.entries({
    eq: infix("="),
    neq: infix("/="),
    iff: infix("<=>"),
    implies: infix("=>"),
    not: { text: "~$0" },
    ite: { text: "IF #0\nTHEN #1\nELSE #2" },

    iadd: infix("+"),
    isub: infix("-"),
    imul: infix("*"),
    idiv: partial(infix("\\div")),
    imod: partial(infix("%")),
    ipow: partial(infix("^")),
    iuminus: { text: "-$0" },
    ilt: infix("<"),
    igt: infix(">"),
    ilte: infix("<="),
    igte: infix(">="),

    in: infix("\\in"),
    contains: { text: "$1\n  \\in $0" },
    union: infix("\\union"),
    intersect: infix("\\intersect"),
    exclude: infix("\\"),
    subseteq: infix("\\subseteq"),
    powerset: { text: "SUBSET $0" },
    flatten: { text: "UNION $0" },
    to: { text: "$0..$1" },
    size: closed("Cardinality(#0)"),
    isFinite: closed("IsFiniteSet(#0)"),
    exists: { text: "\\E %0 \\in $0 :\n  #1", arity: 1 },
    forall: { text: "\\A %0 \\in $0 :\n  #1", arity: 1 },
    filter: closed("{%0 \\in $0 :\n  #1}", 1),
    map: closed("{$1 :\n  %0 \\in $0}", 1),
    fold: closed("SetsExt!FoldSet(LAMBDA %1, %0 :\n    #2,\n  #1,\n  #0)", 2),
    chooseSome: partial({ text: "CHOOSE %x \\in $0 : TRUE" }),
    getOnlyElement: partial({ text: "LET %S == #0\nIN CHOOSE %x \\in %S : \\A %y \\in %S : %y = %x" }),
    allLists: closed("Seq(#0)"),
    allListsUpTo: { text: "UNION {[1..%n -> $0] : %n \\in 0..$1}" },

    get: partial(closed("$0[#1]")),
    keys: { text: "DOMAIN $0" },
    mapBy: closed("[%0 \\in $0 |->\n  #1]", 1),
    setOfMaps: closed("[$0 -> $1]"),
    setToMap: { text: "LET %S == #0\nIN [%k \\in {%p[1] : %p \\in %S} |-> (CHOOSE %p \\in %S : %p[1] = %k)[2]]" },
    set: closed("[$0 EXCEPT ![#1] =\n  #2]"),
    setBy: closed("[$0 EXCEPT ![#1] =\n  LET %0 == @ IN #2]", 1),
    put: { text: "($1 :> $2)\n  @@ $0" },
    fieldNames: { text: "DOMAIN $0" },
    item: closed("$0[#1]"),

    append: closed("Append(#0,\n  #1)"),
    concat: infix("\\o"),
    head: partial(closed("Head(#0)")),
    tail: partial(closed("Tail(#0)")),
    length: closed("Len(#0)"),
    nth: partial(closed("$0[$1 + 1]")),
    indices: { text: "0..(Len(#0) - 1)" },
    replaceAt: closed("[$0 EXCEPT ![$1 + 1] =\n  #2]"),
    slice: partial(closed("SubSeq(#0, $1 + 1, #2)")),
    range: closed("[%i \\in 1..($1 - $0) |-> ($0 + %i) - 1]"),
    select: closed("SelectSeq(#0, LAMBDA %0 :\n  #1)", 1),
    foldl: closed("SeqsExt!FoldLeft(LAMBDA %0, %1 :\n    #2,\n  #1,\n  #0)", 2),
    foldr: closed("SeqsExt!FoldRight(LAMBDA %0, %1 :\n    #2,\n  #0,\n  #1)", 2),

    assign: temporal({ text: "$0' =\n  $1" }),
    next: temporal({ text: "$0'" }),
    enabled: temporal({ text: "ENABLED $0" }),
    always: temporal({ text: "[]$0" }),
    eventually: temporal({ text: "<>$0" }),
    leadsTo: temporal(infix("~>")),
    orKeep: temporal(closed("[$0]_<<#1>>")),
    mustChange: temporal(closed("<<#0>>_<<#1>>")),
    weakFair: temporal({ text: "WF_<<#1>>(#0)" }),
    strongFair: temporal({ text: "SF_<<#1>>(#0)" }),

    assert: partial(closed('Assert(#0, "Assertion failed")')),
    "q::debug": { text: "#1" },
    "apalache::generate": closed("Symbolic!Gen(#0)"),
  } satisfies Record<string, Template>),
);

/** Quint's built-in values. */
export const builtInValues: ReadonlyMap<string, string> = new Map([
  ["Bool", "BOOLEAN"],
  ["Int", "Int"],
  ["Nat", "Nat"],
]);
