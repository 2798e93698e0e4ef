// State fingerprints do not collide for large states that differ only at their beginning.
import { expect, test } from "vitest";
import { explore } from "../commands/portfolio/alone.ts";
import { modelOfLines, nodes } from "./model-of-lines.ts";

// The values 54050 and 117977 are chosen so that the two memories collide under the hash function of Talus 0.2.0. A
// collision would hide the violating state. Each row is a further configuration entry.
test.each(["", "SYMMETRY Symmetry", "VIEW View"])(
  "states that differ before a long tail are distinct: %j",
  async (config) => {
    const lines = [
      "CONSTANT Node",
      "VARIABLES memory, owner",
      "Init == memory = [a \\in 1..4096 |-> IF a = 1 THEN 54050 ELSE 0] /\\ owner \\in Node",
      "Next == memory' = [memory EXCEPT ![1] = 117977] /\\ UNCHANGED owner",
      "Small == memory[1] < 100000",
      "Symmetry == Permutations(Node)",
      "View == memory",
    ];
    const model = modelOfLines(lines, `CONSTANT ${nodes(2)}\nINIT Init\nNEXT Next\nINVARIANT Small\n${config}`);
    expect((await explore(model, { workers: 1 })).verdict).toMatchObject({ kind: "violated", property: "Small" });
  },
);
