------------------------- MODULE Election_theorem --------------------------
(* Proof that OneLeader holds in every reachable state. Check it with TLAPS:
     tlapm Election_theorem.tla
   Talus has not run TLAPS. If a backend prover fails on a step, split that step.
*)
EXTENDS Election, TLAPS, FiniteSets

ASSUME Constants ==
  /\ Node # {}
  /\ IsFiniteSet(Node)
  /\ Majority \subseteq SUBSET Node
  /\ Majority # {}
  /\ \A q \in Majority, r \in Majority : \E x \in q : x \in r
  /\ None \notin Node

LEMMA Initially == Init => Inv
  BY Constants DEF Inv, Init

LEMMA Preserved == Inv /\ [Next]_vars => Inv'
  <1> SUFFICES ASSUME Inv, [Next]_vars
               PROVE  Inv'
    OBVIOUS
  <1> USE Constants DEF Inv
  <1>1. ASSUME NEW n \in Node, Win(n)
        PROVE  Inv'
    <2> USE <1>1 DEF Win
    <2>1. Inv!1'  OBVIOUS
    <2>2. Inv!2'  OBVIOUS
    <2>3. Inv!3'  OBVIOUS
    <2> QED BY <2>1, <2>2, <2>3
  <1>2. ASSUME NEW n \in Node, NEW m \in Node, Vote(n, m)
        PROVE  Inv'
    <2> USE <1>2 DEF Vote
    <2>1. Inv!1'  OBVIOUS
    <2>2. Inv!2'  OBVIOUS
    <2>3. Inv!3'  OBVIOUS
    <2> QED BY <2>1, <2>2, <2>3
  <1>3. CASE UNCHANGED vars
    BY <1>3 DEF vars
  <1> QED
    BY <1>1, <1>2, <1>3 DEF Step, Next

THEOREM Spec => []OneLeader
  <1>1. Inv => OneLeader
    BY Constants DEF Inv, OneLeader
  <1> QED
    BY Initially, Preserved, <1>1, PTL DEF Spec, vars
=============================================================================
