// Small models, each aimed at one assumption of the compiled search.
const r = String.raw;

export interface SmallModel {
  readonly spec: string;
  readonly config: string;
}

/** The spec has the variables x, y and s, and the model values a, b and c in P. */
export const model = (definitions: string, config = "", init = r`x = 0 /\ y = 0 /\ s = {}`): SmallModel => ({
  spec: `---- MODULE Spec ----
EXTENDS Integers, Sequences, FiniteSets, FiniteSetsExt, TLC
CONSTANT P
VARIABLES x, y, s
Init == ${init}
Tick == x' = (x + 1) % 4 /\\ UNCHANGED <<y, s>>
Tock == y' = (y + 1) % 3 /\\ UNCHANGED <<x, s>>
Add(p) == s' = s \\union {p} /\\ UNCHANGED <<x, y>>
Usual == Tick \\/ Tock \\/ \\E p \\in P : Add(p)
Sym == Permutations(P)
${definitions}
====`,
  config: `INIT Init NEXT Next CONSTANT P = {a, b, c}\n${config}`,
});

export const guarded = (guard: string, before = ""): SmallModel =>
  model(r`${before}
Next == Usual \/ (${guard} /\ x' = 0 /\ UNCHANGED <<y, s>>)`);

const viewed = (view: string, sections = ""): SmallModel =>
  model(`Next == Usual\nC == x < 3\nV == ${view}`, `VIEW V ${sections}`);

/** The invariant is false only in an excluded state, which has the view of the initial one. */
const returnsToView = (constraint: string): SmallModel =>
  model(
    r`Next == Tick \/ (x = 3 /\ x' = 0 /\ y' = 1 /\ s' = s)
V == <<x, s>>
I == y = 0
A == y' = 0`,
    `VIEW V INVARIANT I ${constraint}`,
  );

const checked = (formula: string, section: string): SmallModel =>
  model(`Next == Usual\nF == ${formula}`, `${section} F`);

export const perNode = r`x = [p \in P |-> 0] /\ y = 0 /\ s = {}`;
export const raise = r`Raise(p) == x[p] < 2 /\ x' = [x EXCEPT ![p] = @ + 1] /\ UNCHANGED <<y, s>>`;
const symmetric = (action: string, config = "SYMMETRY Sym"): SmallModel =>
  model(
    r`${raise}
Next == Tock \/ (\E p \in P : Raise(p) \/ Add(p)) \/ (${action})`,
    config,
    perNode,
  );

/** On each of these, the kernel expands some states. */
export const models: Readonly<Record<string, SmallModel>> = {
  "plain steps": model("Next == Usual"),
  "a program counter": model(r`Go(from, to) == x = from /\ x' = to /\ UNCHANGED <<y, s>>
Next == Tock \/ Go(0, 1) \/ Go(1, 2) \/ Go(2, 0)`),
  "several initial states": model("Next == Usual", "", r`x \in 0..2 /\ y \in {0, x} /\ s \in SUBSET P`),
  "a guard with two true disjuncts": guarded(r`(x > 0 \/ y > 0)`),
  "a guard with several witnesses": guarded(r`(\E p, q \in s : p # q)`),
  "a product of ways": guarded(r`(\A p \in s : x > 1 \/ y > 0) /\ (\E i \in 0..x : i > y)`),
  "ways behind IF, CASE and =>": guarded(
    r`(IF x = 1 THEN y > 0 \/ y < 2 ELSE CASE y = 1 -> (x > 0 => \E p \in s : TRUE) [] OTHER -> TRUE)`,
  ),
  "ways behind parameters and LET": guarded(
    r`(LET L == x > 1 \/ y > 1 IN Both(L, s # {} \/ x = 3))`,
    r`Both(A, B) == A /\ B`,
  ),
  "ways in a recursion": guarded("Down(x)", r`RECURSIVE Down(_) Down(n) == n = y \/ (n > 0 /\ (Down(n - 1) \/ n = 2))`),
  "a function of the state": guarded(r`[i \in 0..3 |-> i > y \/ i = 2][x]`),
  "ways in a function": guarded(r`[i \in 0..3 |-> i > y \/ i = 2 \/ (i = 9 /\ x' = 9)][x]`),
  "ways in a constant function": guarded("F[x]", r`F == [i \in 0..3 |-> i > 0 \/ i = 2]`),
  "witnesses that turn out equal": guarded(r`(\E t \in {<<x, y, s>>, <<y, x, s>>, <<1, 1, s>>} : t[1] > 0)`),
  "a disjunction after the last assignment": model(
    r`Next == Usual \/ (x' = 0 /\ UNCHANGED <<y, s>> /\ (x > 0 \/ y > 0))`,
  ),
  "a disjunction over primed variables": model(
    r`Next == Usual \/ (x' \in 0..3 /\ (x' > 0 \/ x' < y) /\ UNCHANGED <<y, s>>)`,
  ),
  "two bound variables": model(r`Next == Usual \/ \E i \in 0..1, j \in 2..3 : x' = j /\ y' = i /\ s' = s`),
  "actions in a LET, under [] and in a recursion":
    model(r`RECURSIVE Later(_) Later(n) == IF n = 0 THEN Tock ELSE Later(n - 1)
Next == (LET Own(p) == Add(p) IN \E p \in P : Own(p)) \/ [Tick]_<<x, y, s>> \/ Later(y)`),
  "a \\A that assigns": model(
    r`Next == Usual \/ (x = 3 /\ s # {} /\ UNCHANGED <<y, s>> /\ \A p \in s : x' = 0 \/ x' = 1)`,
  ),
  ENABLED: guarded(r`~ENABLED (y < 2 /\ Tock)`),
  "values of changing kinds": model(r`
Next == Tock \/ (\E i \in 1..9 : x' = <<0, "a", <<>>, <<1, 2>>, {}, {{}}, [f |-> 1], [f |-> 2, g |-> {3}], 2 :> 0>>[i] /\ UNCHANGED <<y, s>>)`),
  "a sequence that gets a gap, and a record that loses a field": model(
    r`Next == \/ y < 4 /\ y' = y + 1 /\ UNCHANGED <<x, s>>
        \/ y = 3 /\ x' = [i \in DOMAIN x \ {1} |-> x[i]] /\ s' = [g |-> 1] /\ y' = y
        \/ y = 1 /\ x' \in {<<>>, <<1>>, <<1, 2>>} /\ s' \in {[f |-> 0, g |-> 1], [f |-> 0, g |-> 0]} /\ y' = y
        \/ y = 4 /\ y' = Cardinality(DOMAIN x) + 10 * Cardinality(DOMAIN s) /\ UNCHANGED <<x, s>>`,
    "CHECK_DEADLOCK FALSE",
    r`x = <<1, 2>> /\ y = 0 /\ s = [f |-> 0, g |-> 1]`,
  ),
  "a bag of messages": model(
    r`Send(m) == s' = IF m \in DOMAIN s THEN [s EXCEPT ![m] = 1 - @] ELSE s @@ (m :> 1)
Next == \/ \E p \in P : Send([to |-> p, round |-> x]) /\ x < 2 /\ UNCHANGED <<x, y>>
        \/ \E m \in DOMAIN s : s[m] = 1 /\ x' = m.round + 1 /\ Send(m) /\ y' = y`,
    "CHECK_DEADLOCK FALSE",
    r`x = 0 /\ y = 0 /\ s = <<>>`,
  ),
  "a repeated test with ways": guarded(
    r`\E i \in 0..2, j \in 0..1 : x > i /\ Some(j) /\ (\A k \in 0..1 : \E p \in s : y >= k \/ j = 0)`,
    r`Some(n) == \E p \in s : y > n \/ x > 1`,
  ),
  "a repeated test whose parameter has other ways": guarded(
    r`(Twice(x > 0) \/ Twice(x > 0 \/ x > 0) \/ Twice(x > 0) \/ At([i \in 0..1 |-> x > 0]) \/ At([i \in 0..1 |-> x > 0 \/ x > 0]))`,
    r`Twice(A) == (IF A THEN y >= 0 ELSE y > 0) /\ \E i \in 0..1 : A
At(f) == f # <<>> /\ \E i \in 0..1 : f[i]`,
  ),
  "a repeated test that applies a local operator to its bound variable": guarded(
    r`\E n \in 0..2 : (LET Above(i) == x > i + n IN \E i \in 0..1 : Above(i)) /\ Some(LAMBDA i : y > i \/ n = 1)`,
    r`Some(T(_)) == \E i \in 0..1 : T(i)`,
  ),
  "a repeated test that fails only at its last use": guarded(
    r`\E i \in 3..5 : x + y = i /\ (\E j \in {1} : j \div (5 - x - y) >= 0 \/ x > 0)`,
  ),
  "a repeated test of a primed variable": model(
    r`Next == Usual \/ (x' \in 0..3 /\ (\A i \in 0..1 : x' > i \/ y > i) /\ UNCHANGED <<y, s>>)`,
  ),
  "an invariant without an encoding": model(
    r`Next == Usual
RECURSIVE Sum(_) Sum(n) == IF n = 0 THEN x ELSE y + Sum(n - 1)
F == Sum(410) < 823`,
    "INVARIANT F",
  ),
  "a violated invariant": checked(r`~(x = 3 /\ y = 1 /\ s = P)`, "INVARIANT"),
  "a violated action property": checked(r`[][x' = 0 => x = 0 \/ Cardinality(s) < 2]_x`, "PROPERTY"),
  "an action property that holds": checked(r`[][s \subseteq s']_s`, "PROPERTY"),
  "an invariant without a value": checked(r`x + y = 0 \/ <<1, 2, 3, 4>>[x + y] > 0`, "INVARIANT"),
  "a constraint": checked("x + y < 4", "CONSTRAINT"),
  "a constraint without a value": checked(r`1 \div (5 - x - y) < 2`, "CONSTRAINT"),
  "an action constraint": checked(r`x' > x => y # 1`, "ACTION_CONSTRAINT"),
  "a violation outside the constraint": model(
    "Next == Usual\nC == x + y < 4\nI == x + y < 4",
    "CONSTRAINT C INVARIANT I",
  ),
  "a violation after an excluded step": model(
    "Next == Usual\nC == x' # 2\nI == x # 2 \\/ y < 2",
    "ACTION_CONSTRAINT C INVARIANT I",
  ),
  "a deadlock": model(r`Next == (x < 3 /\ Tick) \/ (y < 2 /\ Tock)`),
  "an error in a disjunct that is not needed": guarded(r`(x = 2 \/ 1 \div (4 - x - y) > 0)`),
  "a failed Assert": guarded(r`Assert(x + y < 5, "too large")`),
  "an unassigned variable": model(r`Next == Usual \/ (x + y = 5 /\ x' = 0 /\ y' = 0)`),
  "a function in a set of sequences": guarded(r`x + y = 5 /\ (IF x = 3 THEN [p \in s |-> 1] ELSE <<1>>) \in Seq({1})`),
  "a sequence in a set of records": guarded(r`x + y = 5 /\ (IF s # {} THEN <<1>> ELSE [f |-> 1]) \in [f : {1}]`),
  "a record in a product": guarded(r`x + y = 5 /\ (IF s # {} THEN [f |-> 1, g |-> 1] ELSE <<1, 1>>) \in {1} \X {1}`),
  "a set of a tuple and a record": guarded(r`x + y = 5 /\ Cardinality({<<x, y, s>>, [f |-> x, g |-> y, h |-> s]}) = 2`),
  "an EXCEPT outside the domain": guarded(r`x + y > 3 /\ [<<1, 2, 3, 4>> EXCEPT ![x + y] = 0][1] = 1`),
  "a VIEW": model(
    r`Next == Usual \/ (\E i, j \in 0..1 : x' = (x + 1) % 4 /\ y' = i + 2 * j /\ s' = s /\ i + j = 1) \/ (y = 2 /\ x' = 9 /\ UNCHANGED <<y, s>>)
V == <<x, s>>`,
    "VIEW V",
  ),
  "a VIEW that hides the variable of a constraint": model(
    r`Next == \/ \E i \in {2, 0} : x' = (x + 1) % 4 /\ y' = 2 - i /\ s' = s
        \/ \E p \in P : Add(p)
V == <<x, s>>
C == y # 2 \/ x = 2`,
    "VIEW V CONSTRAINT C",
  ),
  "a VIEW that hides a violation among excluded states": model(
    r`Next == Tick \/ (x = 3 /\ \E i \in 1..2 : y' = i /\ x' = 4 /\ s' = s)
V == <<x, s>>
C == x < 4
I == y < 2`,
    "VIEW V CONSTRAINT C INVARIANT I",
  ),
  "a VIEW that is an expression": viewed("((x + y) % 4) + 4 * Cardinality(s)"),
  "a VIEW that is a record with a LET": viewed(
    "LET least == Min({x, y}) IN [s |-> s, lead |-> <<x - least, y - least>>, x |-> x, again |-> x, one |-> 1]",
  ),
  "a VIEW with sets and functions": viewed(r`<<[p \in s |-> x % 2], {n \in 0..3 : n # y}, SUBSET s, 1..x>>`),
  "a VIEW with ENABLED": viewed(r`<<x, s, ENABLED (y < 2 /\ y' = y)>>`),
  "a VIEW that fails": viewed(r`<<x, y, s, 1 \div (7 - x - y - Cardinality(s))>>`),
  "a VIEW that warns": viewed("<<x, y, s, [<<1, 2, 3, 4, 5>> EXCEPT ![1 + x + y] = 0][1]>>"),
  "a VIEW that fails only outside a constraint": viewed(r`<<y, s, 6 \div (3 - x)>>`, "CONSTRAINT C"),
  "SYMMETRY and a VIEW that is an expression": viewed(
    r`<<x, y, [p \in P |-> p \in s /\ y > 0], s = P>>`,
    "SYMMETRY Sym",
  ),
  "SYMMETRY and a VIEW whose order matters": viewed(
    r`<<x, y, s, x + y = 4 /\ (CHOOSE p \in P : TRUE) \in s>>`,
    "SYMMETRY Sym",
  ),
  "a known view outside a constraint": returnsToView("CONSTRAINT I"),
  "a known view outside an action constraint": returnsToView("ACTION_CONSTRAINT A"),
  SYMMETRY: symmetric("FALSE"),
  "SYMMETRY with a unique CHOOSE": symmetric(r`Cardinality(s) = 1 /\ Raise(CHOOSE p \in s : TRUE)`),
  "SYMMETRY with a CHOOSE whose order does not matter": symmetric(
    r`y = 2 /\ s # {} /\ y' = x[CHOOSE p \in s : \A q \in s : x[p] >= x[q]] /\ UNCHANGED <<x, s>>`,
  ),
  "SYMMETRY with a CHOOSE whose order matters": symmetric(
    r`y = 2 /\ Cardinality(s) = 2 /\ Raise(CHOOSE p \in s : TRUE)`,
  ),
  "SYMMETRY with a fold whose order matters": symmetric(
    r`y = 2 /\ y' = FoldSet(LAMBDA p, n : x[p], 0, s) /\ UNCHANGED <<x, s>>`,
  ),
  "SYMMETRY and a VIEW": model(
    r`${raise}
Next == Tock \/ \E p \in P : Raise(p) \/ (y' = x[p] /\ x' = x /\ s' = s \union {p})
V == <<x, s>>`,
    "SYMMETRY Sym VIEW V",
    perNode,
  ),
  "a POSTCONDITION": checked(r`TLCGet("stats").distinct = 96 /\ TLCGet("diameter") = 9`, "POSTCONDITION"),
};

/** The usual steps under these fairness conditions, with a temporal property. */
export function fair(fairness: string, property: string, init?: string, definitions = "", sections = ""): SmallModel {
  const { spec } = model(
    r`vars == <<x, y, s>>
${definitions}
Spec == Init /\ [][Usual]_vars /\ ${fairness}
Live == ${property}`,
    "",
    init,
  );
  return { spec, config: `SPECIFICATION Spec PROPERTY Live CONSTANT P = {a, b, c}\n${sections}` };
}

const addsAll = r`\A p \in P : WF_vars(Add(p))`;

/** Like `models`, with a temporal property. */
export const temporalModels: Readonly<Record<string, SmallModel>> = {
  "weak fairness": fair(addsAll, "<>[](s = P)"),
  "a starved action": fair(r`WF_vars(Tick) /\ \A p \in P : WF_vars(x = 1 /\ Add(p))`, "<>(s = P)"),
  "strong fairness": fair(r`WF_vars(Tick) /\ \A p \in P : SF_vars(x = 1 /\ Add(p))`, r`y = 1 ~> s = P`),
  "fairness of Next": fair("WF_vars(Usual)", r`[]<>(x = 0 \/ y = 0)`),
  "a step that two actions take": fair(r`WF_vars(x' = (x + 5) % 4 /\ y' = y /\ s' = s)`, "[]<>(x = 2)"),
  "a fair action that Next lacks": fair(
    r`WF_vars(x = 3 /\ x' = 1 /\ y' = y /\ s' = s) /\ WF_vars(Tick)`,
    "<>[](x < 3)",
  ),
  "a fair action that leaves variables open": fair("WF_x(x' = (x + 1) % 4)", "[]<>(x = 2)"),
  "a subscript that an action keeps": fair(r`WF_y(Tick \/ Tock)`, "[]<>(x = 2)"),
  "a fair action outside the constraint": fair("WF_vars(Tick)", "<>(x = 3)", undefined, "C == x < 3", "CONSTRAINT C"),
  "a fair action outside the action constraint": fair(
    r`WF_vars(Tick) /\ WF_vars(Tock)`,
    "[]<>(x = 0)",
    undefined,
    "C == x' >= x",
    "ACTION_CONSTRAINT C",
  ),
  "more than 32 fairness conditions": fair(
    r`\A i \in 0..3, j \in 0..2, p \in P : SF_vars(x = i /\ y = j /\ Add(p))`,
    r`<>(s = P) /\ []<>(x = 3)`,
  ),
  "a predicate that fails": fair(addsAll, r`x = 1 ~> 1 \div (2 - y) = 0`),
  "a predicate with ENABLED, and a property of steps": fair(
    addsAll,
    r`<>[]~ENABLED <<Add(CHOOSE p \in P : TRUE)>>_s /\ []<><<Tick>>_x`,
  ),
  "SYMMETRY and a temporal property": fair(addsAll, "<>[](s = P)", undefined, "", "SYMMETRY Sym"),
};
