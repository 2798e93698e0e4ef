---- MODULE Shares ----
\* A vault that rounds in its own favour: a redeemed share pays at least one token. Nonlinear.
EXTENDS Integers
VARIABLES assets, shares, burned, paid
Init == assets = 0 /\ shares = 0 /\ burned = 0 /\ paid = 0
Deposit(n) == /\ shares' = shares + (IF shares = 0 THEN n ELSE (n * shares) \div assets)
              /\ assets' = assets + n /\ UNCHANGED <<burned, paid>>
Redeem(s) == /\ s > 0 /\ s <= shares /\ shares' = shares - s /\ burned' = s
             /\ paid' = (s * assets) \div shares /\ assets' = assets - paid'
Earn(n) == assets' = assets + n /\ UNCHANGED <<shares, burned, paid>>
Next == \E n \in Nat : Deposit(n) \/ Redeem(n) \/ Earn(n)
Safe == paid >= burned
====
