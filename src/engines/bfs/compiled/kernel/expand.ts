// The two passes over a batch, each 512 states at a time. `expand` finds the candidates. The host then looks them up in
// its table, and `check` runs the checks on those that are not there.
import { candidateParent, lanes } from "../format.ts";
import { clearActionCounts, countSteps, isTrapped, stateCount, statesAt, trap } from "./batch.ts";
import { addCandidates, candidateAt, clearCandidates, exclude, keepCandidates } from "./candidates.ts";
import {
  checksDeadlock,
  checksKnown,
  checksProgram,
  keepsExcluded,
  listsEdges,
  stepsProgram,
  word,
} from "./circuit.ts";
import { differencesAt, listDifferences } from "./differences.ts";
import { clearEdges, decideAtoms } from "./edges.ts";
import { clearLanes, loadLanes, unknownLanes } from "./lanes.ts";
import { addLanes, excludedLanes, listedLane, listLanes, trappedLanes } from "./masks.ts";
import { run } from "./run.ts";
import { clearSteps, firstStepOf } from "./steps.ts";

/** Finds and counts the steps of the open batch, and lists its candidates. The result does not depend on earlier calls. */
export function expand(): void {
  clearCandidates();
  clearEdges(listsEdges ? stateCount : 0);
  visitSteps(true);
}

/** Checks the candidates, and leaves those that the host has to insert. A failure traps the predecessor. Returns whether
 *  there was one. */
export function check(): bool {
  const count = keepCandidates(checksKnown, true);
  let hasFailed = false;
  listDifferences();
  clearLanes();
  for (let first: u32 = 0, states = differencesAt(); first < count; first += lanes) {
    const size = min<u32>(lanes, count - first);
    states = loadLanes(states, size);
    run(checksProgram, size);
    for (let i = listLanes(trappedLanes); i > 0; i--) {
      trap(word(candidateAt(first + listedLane(i - 1)), candidateParent));
      hasFailed = true;
    }
    for (let i = listLanes(excludedLanes); i > 0; i--) exclude(candidateAt(first + listedLane(i - 1)));
  }
  if (keepCandidates(false, keepsExcluded) < count) listDifferences();
  if (hasFailed) countAgain();
  return hasFailed;
}

/** Leaves the states that were trapped since `expand` out of the counts: the explicit evaluator counts their steps. */
export function countAgain(): void {
  visitSteps(false);
}

function visitSteps(addsCandidates: bool): void {
  clearActionCounts();
  clearLanes();
  for (let first: u32 = 0, states = statesAt(); first < stateCount; first += lanes) {
    const size = min<u32>(lanes, stateCount - first);
    const following = loadLanes(states, size);
    findSteps(first, size);
    if (addsCandidates) addCandidates(states, first, size);
    for (let lane: u32 = 0; lane < size; lane++) if (!isTrapped(first + lane)) countSteps(lane, first + lane);
    if (addsCandidates && listsEdges) decideAtoms(first, size);
    states = following;
  }
}

function findSteps(first: u32, size: u32): void {
  clearSteps();
  run(stepsProgram, size);
  addLanes(trappedLanes, unknownLanes);
  for (let i = listLanes(trappedLanes); i > 0; i--) trap(first + listedLane(i - 1));
  if (checksDeadlock) for (let lane: u32 = 0; lane < size; lane++) if (firstStepOf(lane) === 0) trap(first + lane);
}
