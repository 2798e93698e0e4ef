---- MODULE Option ----
EXTENDS Apalache, Variants

\* @typeAlias: option = Some(a) | None(UNIT);
Some(x) == Variant("Some", x)
None == Variant("None", UNIT)
IsSome(o) == VariantTag(o) = "Some"
IsNone(o) == VariantTag(o) = "None"

OptionCase(o, caseSome(_), caseNone(_)) ==
  IF IsSome(o) THEN caseSome(VariantGetUnsafe("Some", o)) ELSE caseNone(UNIT)
OptionMap(f(_), o) == OptionCase(o, LAMBDA x : Some(f(x)), LAMBDA u : None)
OptionFlatMap(f(_), o) == OptionCase(o, f, LAMBDA u : None)
OptionGetOrElse(o, default) == OptionCase(o, LAMBDA x : x, LAMBDA u : default)
OptionToSeq(o) == OptionCase(o, LAMBDA x : <<x>>, LAMBDA u : <<>>)
OptionToSet(o) == OptionCase(o, LAMBDA x : {x}, LAMBDA u : {})
OptionGuess(s) == IF s = {} THEN None ELSE Some(Guess(s))
OptionFunApp(f, o) == OptionMap(LAMBDA x : f[x], o)
OptionPartialFun(f, undef) ==
  [x \in DOMAIN f \union undef |-> IF x \in undef THEN None ELSE Some(f[x])]
====
