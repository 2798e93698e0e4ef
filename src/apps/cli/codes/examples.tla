E101
wrong
  Inv == x >= 0;
right
  Inv == x >= 0

E102
wrong
  Greeting == "hello
right
  Greeting == "hello"

E103
wrong
  (* The (* inner comment *) is closed, the outer one is not.
  Inv == x >= 0
right
  (* The (* inner comment *) is closed, and so is the outer one. *)
  Inv == x >= 0

E104
wrong
  Inv == x >= 0 /\
right
  Inv == x >= 0 /\ y >= 0

E105
wrong
  Point == [left |-> 1, top -> 2]
right
  Point == [left |-> 1, top |-> 2]

E106
wrong
  Inv == (x + 1 > 0
right
  Inv == (x + 1) > 0

E107
wrong
  Inv == x + 1) > 0
right
  Inv == (x + 1) > 0

E108
wrong
  Inv == x > 0 /\ y > 0 \/ x = y
right
  Inv == (x > 0 /\ y > 0) \/ x = y

E109
wrong
  Inv == /\ x >= 0
         /\ (x > 0 =>
         y >= 0)
right
  Inv == /\ x >= 0
         /\ (x > 0 =>
               y >= 0)

E110
wrong
  MODULE Example
  Inv == TRUE
right
  ---- MODULE Example ----
  Inv == TRUE
  ====

E111
wrong
  ---- MODULE Example ----
  Inv == TRUE
right
  ---- MODULE Example ----
  Inv == TRUE
  ====

E112
wrong
  Inv = x >= 0
right
  Inv == x >= 0

E118
wrong
  Inv == x >= 0 y >= 0
right
  Inv == x >= 0 /\ y >= 0

E126
wrong
  Inv == x != 3
right
  Inv == x # 3

E127
wrong
  Inv == x == 0
right
  Inv == x = 0

E128
wrong
  Inv == x # 'free'
right
  Inv == x # "free"

E129
wrong
  Inv == x in {0, 1}
right
  Inv == x \in {0, 1}

E134
wrong
  Inv == x = 0 && y = 0
right
  Inv == x = 0 /\ y = 0

E136
wrong
  Fair == WF(x' = 1)
right
  Fair == WF_x(x' = 1)

E141
wrong
  (* --algorithm count
  variable n = 0;
  begin
    First: n := n + 1
    Second: n := n + 2;
  end algorithm; *)
right
  (* --algorithm count
  variable n = 0;
  begin
    First: n := n + 1;
    Second: n := n + 2;
  end algorithm; *)

E148
wrong
  (* --algorithm count
  variable n = 0;
  begin
    First: n := n + 1;
    n := n * 2;
  end algorithm; *)
right
  (* --algorithm count
  variable n = 0;
  begin
    First: n := n + 1;
    Second: n := n * 2;
  end algorithm; *)

E153
wrong
  (* --algorithm count
  variable n = 0;
  begin
    First: m := n + 1;
  end algorithm; *)
right
  (* --algorithm count
  variables n = 0, m = 0;
  begin
    First: m := n + 1;
  end algorithm; *)

E158
wrong
  (* --algorithm count
  variable n = 0;
  begin
    First: n = n + 1;
  end algorithm; *)
right
  (* --algorithm count
  variable n = 0;
  begin
    First: n := n + 1;
  end algorithm; *)

W101
wrong
  Inv == /\ \A n \in 1..3 : n > x
          /\ y >= 0
right
  Inv == /\ \A n \in 1..3 : n > x
         /\ y >= 0

E202
wrong
  EXTENDS Integer
right
  EXTENDS Integers

E204
wrong
  ---- MODULE Other ----
  Inv == TRUE
  ====
right
  ---- MODULE Example ----
  Inv == TRUE
  ====

E220
wrong
  Inv == X >= 0
right
  Inv == x >= 0

E221
wrong
  EXTENDS FiniteSets
  Inv == x + 1 > 0
right
  EXTENDS FiniteSets, Integers
  Inv == x + 1 > 0

E222
wrong
  Inv == Small(x)
  Small(n) == n < 10
right
  Small(n) == n < 10
  Inv == Small(x)

E223
wrong
  Small(n) == n < 10
  Inv == Small(x, y)
right
  Small(n) == n < 10
  Inv == Small(x) /\ Small(y)

E224
wrong
  Inv == \A x \in 1..3 : x > 0
right
  Inv == \A n \in 1..3 : n > 0

E235
wrong
  Next == x' = 1 - @ /\ y' = y
right
  Next == x' = 1 - x /\ y' = y

E301 cfg
wrong
  INVARANT Small
right
  INVARIANT Small

E304 cfg
wrong
  CONSTANT N 3
right
  CONSTANT N = 3

E314 cfg
wrong
  INVARIANTS Small, Positive
right
  INVARIANTS Small Positive

E315 cfg
wrong
  SPECIFICATION Spec
  INIT Init
right
  SPECIFICATION Spec

E320 cfg
wrong
  INVARIANT Smal
right
  INVARIANT Small

E323 cfg
wrong
  INVARIANT Grows
right
  PROPERTY Grows

E343 cfg
wrong
  INVARIANT Positive # x never falls below zero
right
  INVARIANT Positive \* x never falls below zero

E390 cfg
wrong
  INVARIANT Small
right
  CONSTANT N = 3
  INVARIANT Small

W302 cfg
wrong
  PROPERTY Small
right
  INVARIANT Small

W308
wrong
  Next == x' = 1 - x
right
  Next == x' = 1 - x /\ UNCHANGED y

W310
wrong
  Positive == x >= 0
right
  Inv == x >= 0

W360
wrong
  Init == x = "idle" /\ y = 0
  Inv == x = "idel" => y = 0
right
  Init == x = "idle" /\ y = 0
  Inv == x = "idle" => y = 0

W361
wrong
  Init == x = {[from |-> 1]} /\ y = 0
  Inv == [sender |-> 2] \notin x
right
  Init == x = {[from |-> 1]} /\ y = 0
  Inv == [from |-> 2] \notin x

W362
wrong
  Init == x = "idle" /\ y = 0
  Inv == x # "lost"
right
  Init == x = "idle" /\ y = 0
  Next == y' = y /\ x' = IF y = 0 THEN "idle" ELSE "lost"
  Inv == x # "lost"

W363
wrong
  Init == x = TRUE /\ y = 0
  Next == /\ x' = x /\ y < 1
          /\ y' = 1 - y
right
  Init == x = TRUE /\ y = 0
  Next == /\ x' = (x /\ y < 1)
          /\ y' = 1 - y

W365
wrong
  Next == \E d \in 1..x : (x' = x - d /\ y' = y)
       \/ (x' = 1 /\ y' = 0)
right
  Next == \/ \E d \in 1..x : (x' = x - d /\ y' = y)
          \/ (x' = 1 /\ y' = 0)

E401
wrong
  Moved == x' # x
  Next == Moved' /\ x' = 1 /\ y' = 1
right
  Moved == x' # x
  Next == Moved /\ x' = 1 - x /\ y' = 1

E404
wrong
  ASSUME x >= 0
right
  Inv == x >= 0

E405
wrong
  Grows == [](x' >= x)
right
  Grows == [][x' >= x]_x

E501
wrong
  Price == [n \in 1..3 |-> 10 * n]
  Inv == Price[x] >= 0
right
  Price == [n \in 0..3 |-> 10 * n]
  Inv == Price[x] >= 0

E503
wrong
  Point == [left |-> 1, top |-> 2]
  Inv == Point.right > 0
right
  Point == [left |-> 1, top |-> 2]
  Inv == Point.left > 0

E504
wrong
  Queue == <<>>
  Inv == Head(Queue) >= 0
right
  Queue == <<>>
  Inv == Queue # <<>> => Head(Queue) >= 0

E506
wrong
  Largest == CHOOSE n \in 1..3 : n > 3
  Inv == x < Largest
right
  Largest == CHOOSE n \in 1..3 : \A m \in 1..3 : m <= n
  Inv == x < Largest

E507
wrong
  Sign == CASE x > 0 -> 1 [] x < 0 -> -1
  Inv == Sign = x
right
  Sign == CASE x > 0 -> 1 [] x < 0 -> -1 [] OTHER -> 0
  Inv == Sign = x

E508
wrong
  Inv == x # "free"
right
  Inv == x # 3

E514
wrong
  Inv == \A n \in Nat : n >= x
right
  Inv == \A n \in 0..10 : n >= x

E516
wrong
  Next == x' = x + 1 /\ y' = y /\ Assert(x < 2, "x is too large")
right
  Next == x < 2 /\ x' = x + 1 /\ y' = y /\ Assert(x < 2, "x is too large")

E519
wrong
  Next == y' = x' + 1 /\ x' = 1 - x
right
  Next == x' = 1 - x /\ y' = x' + 1

E520
wrong
  Next == x' = 1 - x
right
  Next == x' = 1 - x /\ UNCHANGED y

E534
wrong
  ASSUME 2 + 2 = 5
right
  ASSUME 2 + 2 = 4

W501
wrong
  Price == [n \in 1..3 |-> 10 * n]
  Inv == [Price EXCEPT ![4] = 0][1] = 10
right
  Price == [n \in 1..3 |-> 10 * n]
  Inv == [Price EXCEPT ![3] = 0][1] = 10

W601
wrong
  Init == x = 0 /\ y = 0 /\ x # y
right
  Init == x = 0 /\ y = 0 /\ x = y

W603
wrong
  Step == x' = 1 - x /\ UNCHANGED y
  Leave == x = 5 /\ x' = 0 /\ UNCHANGED y
  Next == Step \/ Leave
right
  Step == x' = 1 - x /\ UNCHANGED y
  Leave == x = 1 /\ x' = 0 /\ UNCHANGED y
  Next == Step \/ Leave
