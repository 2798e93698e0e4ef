import type { Passage } from "../../analysis/test-generation/outcome-probes.ts";
import type { TestBehaviour } from "../../analysis/test-generation/index.ts";
import type { Span } from "../../base/span.ts";
import { metaOf, withPortableMeta } from "../../core/trace/portable-itf.ts";
import { actionText, type ItfTrace, toItf, valueToItf } from "../../core/trace/index.ts";
import type { DecisionPoint } from "../../core/trace/quint-notation.ts";
import { type ItfExpr, typedItf } from "../../core/trace/typed-itf.ts";
import type { Value } from "../../core/value/index.ts";
import type { Model } from "../../frontend/model/index.ts";

const [actionVariable, picksVariable] = ["mbt::actionTaken", "mbt::nondetPicks"];
const none = { tag: "None", value: { "#tup": [] } };

/** Returns a generated test as ITF. If it is of a Quint spec and has routes, it gets the variables of `quint run --mbt`. */
export function testItf({ trace, paths, routes }: TestBehaviour, model: Model): ItfTrace {
  const plain = withPaths(toItf(trace, { source: model.request.spec }, model), paths);
  const itf = model.request.portableItf === true ? withPortableMeta(plain) : plain;
  return routes === undefined ? itf : withMbtVariables(itf, routes, model);
}

/** Adds the variables of `quint run --mbt` to a trace of a Quint spec. `routes` has the path to each of its states. */
export function withMbtVariables(itf: ItfTrace, routes: readonly (readonly Passage[])[], model: Model): ItfTrace {
  const points = model.quint?.decisionPoints ?? [];
  if (points.length === 0) return itf;
  const bySpan = Map.groupBy(points, ({ span }) => keyOf(span));
  const pointsAt: PointsAt = (span) => bySpan.get(keyOf(span)) ?? [];
  const unpicked = points.flatMap((point) => (point.kind === "nondet" ? [[point.name, none]] : []));
  const states = itf.states.map((state, i) => ({
    ...state,
    [actionVariable]: actionTaken(routes[i], pointsAt),
    // of two picks with one name, the outer one counts
    [picksVariable]: Object.fromEntries([...unpicked, ...picksOf(routes[i], pointsAt).toReversed()]),
  }));
  return { ...itf, vars: [...itf.vars, actionVariable, picksVariable], states };
}

/** Adds the path of each step to its metadata, and its innermost action if the step has another name. */
function withPaths(itf: ItfTrace, paths: TestBehaviour["paths"]): ItfTrace {
  const states = itf.states.map((state, i) => {
    if (i === 0) return state;
    const [meta, { names, action }] = [metaOf(state), paths[i - 1]];
    const innerAction = actionText(action);
    return { ...state, "#meta": { ...meta, path: names, ...(innerAction !== meta.action && { innerAction }) } };
  });
  return { ...itf, states };
}

type PointsAt = (span: Span) => readonly DecisionPoint[];

const keyOf = ({ file, start, end }: Span): string => `${file}:${start}:${end}`;

/** Returns the first action entered since the last `any` chose its arm; "" if there is none, as in Quint. */
function actionTaken(route: readonly Passage[], pointsAt: PointsAt): string {
  const passed = route.flatMap(({ expr }) => pointsAt(expr.span));
  const sinceArm = passed.slice(passed.findLastIndex(({ kind }) => kind === "arm") + 1);
  return sinceArm.find((point) => point.kind === "action")?.name ?? "";
}

function picksOf(route: readonly Passage[], pointsAt: PointsAt): readonly [string, ItfExpr][] {
  const untyped = (value: Value): ItfExpr => valueToItf(value, new Set());
  return route.flatMap(({ expr, chosen }): [string, ItfExpr][] => {
    if (expr.kind !== "exists" || chosen.length === 0) return [];
    const point = pointsAt(expr.bindings[0].set.span).find((one) => one.kind === "nondet");
    if (point === undefined) return [];
    const [value] = typedItf(chosen, point.type, untyped) ?? chosen.map(untyped);
    return [[point.name, { tag: "Some", value }]];
  });
}
