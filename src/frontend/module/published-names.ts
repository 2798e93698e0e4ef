// The names that TLC has met before it reads a spec's string literals, which fix its order of strings. Talus's own texts
// of these modules use other names. Source: tlaplus/tlaplus 7695719, and CommunityModules of December 2026.

/** The names that TLC's parser creates at its start, in that order. */
export const builtInNames = String.raw`STRING FALSE TRUE BOOLEAN = /= . ' \lnot \neg \land \lor \equiv => SUBSET
  UNION DOMAIN \subseteq \in \notin \ \intersect \union \times ~> [] <> ENABLED UNCHANGED \cdot -+-> [ ^ / * - -. +
  ^+ ^* ^# < \leq > \geq ... .. | || && & ?? %% % ## ++ -- ** // ^^ @@ !! |- |= -| =| <: :> := ::= \oplus \ominus
  \odot \oslash \otimes \uplus \sqcap \sqcup \div \wr \star \o \bigcirc \bullet \prec \succ \preceq \succeq \sim
  \simeq \ll \gg \asymp \subset \supset \supseteq \approx \cong \sqsubset \sqsubseteq \sqsupset \sqsupseteq \doteq
  \propto ~ /\ \/ <=> # <= =< >= \X \cap \cup \circ (+) (-) (.) (/) (\X) @`;

/** Each list is in the order of first occurrence, and separated by white space. */
export interface PublishedNames {
  readonly extends?: string;
  readonly instances?: string;
  readonly words: string;
  /** The string literals without white space, with their quotes. */
  readonly literals?: string;
}

export const publishedNames: Readonly<Record<string, PublishedNames>> = {
  Bags: {
    instances: "Naturals",
    words: `Bags LOCAL INSTANCE Naturals IsABag B n Nat 0 BagToSet SetToBag S e 1 BagIn EmptyBag B1 B2 IF THEN ELSE
      LET IN d Sum f DSum elt CHOOSE BagUnion SubBag RemoveFromDom x y Combine BagSet i Biggest Range r s RSB BB
      BagOfAll F _ BagCardinality CopiesIn`,
  },
  BagsExt: {
    instances: "Bags Integers Folds",
    words: `BagsExt LOCAL INSTANCE Bags Integers Folds BagAdd B x IF THEN e 1 ELSE BagRemove BagRemoveAll
      MapThenFoldBag op _ base f choose LET handle pow n Nat 0 IN MapThenFoldSet LAMBDA S CHOOSE FoldBag SumBag y
      ProductBag`,
  },
  Bitwise: {
    instances: "Integers",
    words: `Bitwise LOCAL INSTANCE Integers RECURSIVE And _ x y n m LET exp 2 IN IF 0 THEN ELSE 1 Or xdm ydm Xor NotR
      Not a shiftR pos odd z`,
  },
  CSV: {
    instances: "TLC Integers",
    words: `CSV LOCAL INSTANCE TLC Integers CSVWrite template val file CSVWriteRecord record delim headers CSVRead
      columns delimiter CSVRecords CHOOSE n Nat`,
  },
  Combinatorics: {
    extends: "Naturals",
    words: "Combinatorics EXTENDS Naturals factorial n Nat IF 0 THEN 1 ELSE choose k",
  },
  DifferentialEquations: {
    instances: "Reals Sequences",
    words: `DifferentialEquations LOCAL INSTANCE Reals Sequences PosReal r Real 0 OpenInterval a b s Nbhd e
      IsFirstDeriv df f d IsDeriv n LET IsD k g IF THEN ELSE gg 1 IN Integrate D InitVals Len CHOOSE i`,
  },
  DyadicRationals: {
    instances: "FiniteSets Integers Sequences FiniteSetsExt TLC",
    words: `DyadicRationals LOCAL INSTANCE FiniteSets Integers Sequences FiniteSetsExt TLC Divides p q d 1 Divisors
      GCD n m Max Rational num den Reduce LET gcd IN IF THEN ELSE IsDyadicRational r i 0 2 Zero One Add lcn qq pp
      Half PrettyPrint ToString`,
    literals: '"/"',
  },
  FiniteSets: {
    instances: "Naturals Sequences",
    words: `FiniteSets LOCAL INSTANCE Naturals Sequences IsFiniteSet S seq Seq s n 1 Len Cardinality LET CS T IF THEN
      0 ELSE CHOOSE x IN`,
  },
  FiniteSetsExt: {
    extends: "Integers FiniteSets Folds Functions",
    words: `FiniteSetsExt EXTENDS Integers FiniteSets Folds Functions FoldSet op _ base set MapThenFoldSet LAMBDA x s
      CHOOSE SumSet 0 ProductSet y 1 ReduceSet acc MapThenSumSet FlattenSet S SymDiff A B Quantify P Cardinality
      kSubset k Max Min Choices Sets LET ChoiceFunction Ts f T IN Range ChooseUnique`,
  },
  Folds: {
    words: "Folds MapThenFoldSet op _ base f choose S LET iter s IF THEN ELSE x IN",
  },
  Functions: {
    extends: "Integers Folds",
    words: `Functions EXTENDS Integers Folds Restrict f S x RestrictDomain Test _ RestrictValues LET IN IsRestriction
      narrow wide Range Pointwise g T e Inverse t CHOOSE s AntiFunction IsInjective a b Injection M Surjection
      Bijection ExistsInjection ExistsSurjection ExistsBijection FoldFunctionOnSet op base fun indices MapThenFoldSet
      LAMBDA i FoldFunction SumFunctionOnSet 0 SumFunction`,
  },
  GraphViz: {
    words: "GraphViz DotDiGraph G VL _ EL",
  },
  Graphs: {
    extends: "Naturals Sequences FiniteSets SequencesExt Relation",
    words: `Graphs EXTENDS Naturals Sequences FiniteSets SequencesExt Relation IsDirectedGraph G node edge
      DirectedSubgraph H Transpose e 2 1 IsUndirectedGraph UndirectedSubgraph Path p Seq i Len SimplePath j
      AreConnectedIn m n IsStronglyConnected ConnectionsIn LET C N IF THEN ELSE u CHOOSE Cu IN IsTreeWithRoot r f
      GraphUnion IsBipartiteWithPartitions U V HasCycle IsDag Successors AllSuccessors S Predecessors AllPredecessors
      Ancestors EdgeRelation TransitiveClosure Descendants InDegree Cardinality OutDegree Roots Leaves EmptyGraph`,
  },
  HTML: {
    instances: "Sequences SequencesExt",
    words: `HTML LOCAL INSTANCE Sequences SequencesExt HTMLFill string args LET f str x ReplaceFirstSubSeq 2 1 IN
      FoldLeft StringSeqToString string_seq separator str1 str2 IF THEN ELSE HTMLDocument header body list_of_scripts
      HTMLClass classname attribute_list HTMLAttribute name value HTMLDefaultStyle HTMLStyleSheet class_list
      HTMLScriptFile HTMLScript children HTMLLink type HTMLHeader title list_of_links HTMLBody HTMLFrame id
      HTMLGridContainer HTMLBox size HTMLCircle HTMLText text HTMLSVG viewBox svgString HTMLSize width height
      HTMLNewLine HTMLFlexCenterAttributes HTMLJSLineElems fromID destID HTMLJSLine color HTMLJSLineDash
      HTMLJSKeyListener events HTMLJSNavigationKey key file`,
    literals: `"" "<html>" "</html>" "%classname%" "}" "%name%" "%value%" ".default_grid" "display" "grid"
      ".default_box" "border" ".default_circle" "border-radius" "50%" "</style>" "<script>" "</script>" "%type%"
      "<head>" "%title%" "<title>%title%</title>" "</head>" "<body>" "</body>" "%id%" "</div>" "%class_list%"
      "%size%" "default_circle" "</span>" "%viewBox%" "</svg>" "<br>" "flex" "align-items" "center" "justify-content"
      "%id1%" "%id2%" "%elems%" "%color%" "%key%" "%file%"`,
  },
  IOUtils: {
    instances: "TLC Integers Sequences SequencesExt",
    words: `IOUtils LOCAL INSTANCE TLC Integers Sequences SequencesExt IOSerialize val absoluteFilename compress
      IODeserialize compressed CHOOSE Serialize value dest options r exitValue Int stdout stderr Deserialize src
      IOExec command IOEnvExec env IOExecTemplate commandTemplate parameters IOEnvExecTemplate IOEnv atoi str i
      ToString zeroPadN n width LET s padLen Len zeros 1 IN FoldLeft LAMBDA acc z`,
    literals: '"0" ""',
  },
  Integers: {
    extends: "Naturals",
    words: "Integers EXTENDS Naturals Int a 0",
  },
  Json: {
    instances: "Sequences FiniteSets TLC",
    words: `Json LOCAL INSTANCE Sequences FiniteSets TLC IsSequence F D ToJsonKeyValue d ToString RECURSIVE
      ToJsonObjectString _ LET CHOOSE IN IF THEN ELSE ToJsonArrayString ToJsonString IsFiniteSet ToJson value
      ToJsonArray ToJsonObject JsonSerialize absoluteFilename JsonDeserialize val ndJsonSerialize ndJsonDeserialize`,
    literals: '":" "{" "}" "[" "]" "{}" "[]"',
  },
  Naturals: {
    words: "Naturals Nat a b CHOOSE n",
  },
  Quorum: {
    words: "Quorum QuorumSystem S QS Q1 Q2",
  },
  Randomization: {
    instances: "Naturals FiniteSets",
    words: `Randomization LOCAL INSTANCE Naturals FiniteSets RandomSubset k S CHOOSE T Cardinality RandomSetOfSubsets
      n TestRandomSetOfSubsets i 1 5`,
  },
  RealTime: {
    extends: "Reals",
    words: `RealTime EXTENDS Reals VARIABLE now RTBound A v D E LET TNext t IF THEN 0 ELSE Timer MaxTime MinTime IN
      RTnow NowNext r Real WF_`,
  },
  Reals: {
    extends: "Integers",
    words: "Reals EXTENDS Integers Real a b CHOOSE m Infinity i r",
  },
  Relation: {
    extends: "Naturals FiniteSets",
    words: `Relation EXTENDS Naturals FiniteSets IsReflexive R S x IsReflexiveUnder op _ p 1 2 IsIrreflexive
      IsIrreflexiveUnder IsSymmetric y IsSymmetricUnder IsAntiSymmetric IsAntiSymmetricUnder IsAsymmetric
      IsAsymmetricUnder IsTransitive z IsTransitiveUnder IsStrictlyPartiallyOrdered IsStrictlyPartiallyOrderedUnder
      IsPartiallyOrdered IsPartiallyOrderedUnder IsStrictlyTotallyOrdered IsStrictlyTotallyOrderedUnder
      IsTotallyOrdered IsTotallyOrderedUnder TransitiveClosure LET N Cardinality trcl n Nat IF 0 THEN ELSE IN
      ReflexiveTransitiveClosure IsConnected rtrcl`,
  },
  SVG: {
    instances: "Naturals Sequences Integers TLC FiniteSets IOUtils",
    words: `SVG LOCAL INSTANCE Naturals Sequences Integers TLC FiniteSets Merge r1 r2 LET D1 D2 IN k IF THEN ELSE
      SVGElem _name _attrs _children _innerText name attrs children innerText Line x1 y1 x2 y2 svgAttrs ToString
      Circle cx cy r Rect x y w h width height Text text Image href Group Svg SVGDoc vbX vbY vbW vbH SVGElemToString
      elem NodeOfRingNetwork n m 0 NodesOfDirectedMultiGraph nodes edges options CHOOSE f Int PointOnLine from to
      segment SVGSerialize svg frameNamePrefix frameNumber IO IOUtils Serialize zeroPadN 3 format charset openOptions`,
    literals: `"line" "" "circle" "rect" "xlink:href" "image" "g" "xmlns:xlink" "http://www.w3.org/1999/xlink"
      "xmlns" "http://www.w3.org/2000/svg" "viewBox" ".svg" "TXT" "UTF-8" "WRITE" "CREATE" "TRUNCATE_EXISTING"`,
  },
  Sequences: {
    instances: "Naturals",
    words: `Sequences LOCAL INSTANCE Naturals Seq S 1 n Nat Len s CHOOSE t i IF THEN ELSE Append e Head Tail CASE
      SubSeq m SelectSeq Test _ LET F 0 IN`,
  },
  SequencesExt: {
    extends: "Sequences Naturals FiniteSets FiniteSetsExt Folds Functions Bags TLC",
    words: `SequencesExt EXTENDS Sequences Naturals FiniteSets FiniteSetsExt Folds Functions Bags TLC ToSet s i ToBag
      x Range Cardinality SetToSeq S CHOOSE f 1 IsInjective SetToSeqs LET D IN j SetToSortSeq op _ SortSeq
      SetToAllKPermutations TupleOf set n SeqOf m 0 BoundedSeq Contains e Len IsSorted Reverse Remove SelectSeq
      LAMBDA t ReplaceAll old new IF THEN ELSE SelectInSeq seq Test I Min SelectInSubSeq from to SelectLastInSeq Max
      SelectLastInSubSeq InsertAt SubSeq ReplaceAt EXCEPT RemoveAt RemoveFirst v RemoveFirstMatch Cons elt Snoc
      Append Front Last IsPrefix IsStrictPrefix IsSuffix IsStrictSuffix Prefixes l CommonPrefixes P prefix
      LongestCommonPrefix longest other Suffixes SeqMod a b FoldSeq base FoldFunction FoldLeft MapThenFoldSet y
      FoldRight FoldLeftDomain FoldRightDomain FlattenSeq seqs flatten Zip Interleave CASE u SubSeqs AllSubSeqs
      IndexFirstSubSeq last ReplaceSubSeqAt r suffix ReplaceFirstSubSeq ReplaceAllSubSeqs z match comp p q R T g
      OTHER`,
  },
  ShiViz: {
    instances: "Integers Json TLC Toolbox",
    words: `ShiViz LOCAL INSTANCE Integers Json TLC Toolbox FnHost LET host i _TETrace IF 1 THEN ELSE pc CHOOSE p IN
      TLCEval Host _TEPosition clock n 0 sum F G d FnClock vclock Clock ToJsonObject`,
    literals: '"--"',
  },
  Statistics: {
    extends: "Naturals",
    words: "Statistics EXTENDS Naturals ChiSquare expected actual alpha",
  },
  TLC: {
    instances: "Naturals Sequences FiniteSets",
    words: `TLC LOCAL INSTANCE Naturals Sequences FiniteSets Print out val PrintT Assert IF THEN ELSE CHOOSE v
      JavaTime n Nat TLCGet i TLCSet d e x f g Permutations S w SortSeq s Op _ LET Perm p 1 Len j IN RandomElement
      Any ToString a b TLCEval`,
  },
  TLCExt: {
    instances: "TLC Integers",
    words: `TLCExt LOCAL INSTANCE TLC Integers AssertEq a b IF THEN PrintT ELSE AssertError err exp LET FailsEval e
      CHOOSE TLCError s IN Assert TLCGetOrDefault key defaultVal n TLCGetAndSet Op _ val oldVal v TLCSet
      CounterExample ToTrace CE TLCModelValue str ToString TLCDefer expression TLCNoOp PickSuccessor bool TLCCache
      closure TLCFP var i Int TLCEvalDefinition definitionName`,
  },
  Toolbox: {
    instances: "Naturals FiniteSets TLC",
    words: `Toolbox LOCAL INSTANCE Naturals FiniteSets TLC _TETrace CHOOSE f Nat 0 _TETraceLength Cardinality
      _TEPosition IF TLCGet THEN ELSE 1`,
    literals: '"level"',
  },
  UndirectedGraphs: {
    instances: "Naturals Sequences SequencesExt FiniteSets Folds Functions",
    words: `UndirectedGraphs LOCAL INSTANCE Naturals Sequences SequencesExt FiniteSets Folds Functions
      IsUndirectedGraph G node edge e a b IsLoopFreeUndirectedGraph UndirectedSubgraph H Path p Seq i 1 Len
      SimplePath j AreConnectedIn m n ConnectedComponents LET IsCC S IN T IsStronglyConnected s t`,
  },
  VectorClocks: {
    extends: "Naturals Sequences Functions",
    words: `VectorClocks EXTENDS Naturals Sequences Functions LOCAL concurrent v1 v2 i j happenedBefore IsCausalOrder
      log clock _ 1 Len LET Fill c D d IF THEN ELSE 0 vci vcj IN CausalOrder node domain CHOOSE newlog f Range`,
  },
  _Possible: {
    instances: "TLC TLCExt Naturals Sequences",
    words: `_Possible LOCAL INSTANCE TLC TLCExt Naturals Sequences _Update Op _ val TLCSet TLCGetOrDefault _Track
      expr name LAMBDA old b IF THEN EXCEPT 1 ELSE 0 _Merge a _Counts LET workers TLCGet n Len Fold i IN _CheckName
      counts PrintT _PrintCounts`,
    literals: '"s:_possible" "all:named"',
  },
  _TLCTrace: {
    instances: "TLC TLCExt Sequences Naturals",
    words: `_TLCTrace LOCAL INSTANCE TLC TLCExt Sequences Naturals _TLCTraceDeserialize absoluteFilename
      _TLCTraceSerialize val CONSTANT _TLCTraceFile _TLCTrace0 verbose IF CounterExample state THEN ELSE LET trace
      ToTrace vars i IN counterexample PrintT _TLCTraceSilent _TLCTraceInputFile _TLCTraceFileDeserialized _TLCState
      _TLCTraceLassoTarget actions e 3 1 CHOOSE 0 _TLCTraceConstraint level TLCGet dump pair v 2 _TLCTraceView
      lassoTarget`,
    literals: '"console" "action"',
  },
};
