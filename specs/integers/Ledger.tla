---- MODULE Ledger ----
\* A token with 256-bit balances. Only Mint checks for overflow.
EXTENDS Naturals
CONSTANTS Account, AllowSelfPayment
VARIABLES balance, supply

Max == 2^256 - 1

Init == balance = [a \in Account |-> 0] /\ supply = 0

Mint(a) == \E n \in 0..(Max - supply) :
  /\ balance' = [balance EXCEPT ![a] = @ + n]
  /\ supply' = supply + n

Pay(a, b) == \E n \in 1..balance[a] :
  /\ a # b \/ AllowSelfPayment
  /\ balance' = [balance EXCEPT ![a] = balance[a] - n, ![b] = balance[b] + n]
  /\ UNCHANGED supply

Next == \E a \in Account : Mint(a) \/ \E b \in Account : Pay(a, b)

NoOverflow == \A a \in Account : balance[a] <= Max
====
