// Renders the explanation of a failure as a tree of subformulas, with their values and source locations.
import type { DisabledJson, LeafJson, ReasonJson, RefinementJson, WhyJson } from "../../../commands/report/index.ts";
import { keepArrows } from "./keep-arrows.tsx";

/** Called when the user clicks a source location such as `Spec.tla:279:5`. */
export type OnPlace = (place: string) => void;

/** If there are more disabled actions than this, they are folded under one line. */
const maxUnfolded = 3;

/** Explains the failure at the end of the trace, down to the values involved. */
export function Why({ why, onPlace }: { readonly why: WhyJson; readonly onPlace: OnPlace }) {
  switch (why.kind) {
    case "property":
      return why.refinement === undefined ? (
        <Reason reason={why.reason} onPlace={onPlace} />
      ) : (
        <Refinement refinement={why.refinement} onPlace={onPlace} />
      );
    case "deadlock":
      return <Disabled actions={why.actions} onPlace={onPlace} />;
    case "fair":
      return (
        <>
          {why.prefix?.map(({ where, reason }, i) => (
            <div key={i}>
              <p>{where}</p>
              <Reason reason={reason} onPlace={onPlace} />
            </div>
          ))}
          {why.starvation?.sentences.map((sentence) => (
            <p key={sentence} class="starvation">
              {keepArrows(sentence)}
            </p>
          ))}
          {why.reasons.map((sentence) => (
            <p key={sentence}>{sentence}</p>
          ))}
          {why.actions.length <= maxUnfolded ? (
            <Disabled actions={why.actions} onPlace={onPlace} />
          ) : (
            <details>
              <summary>{why.actions.length} disabled actions</summary>
              <Disabled actions={why.actions} onPlace={onPlace} />
            </details>
          )}
        </>
      );
    case "error":
      return (
        <>
          <p>
            {why.message} <LocationLink place={why.place} onPlace={onPlace} />
          </p>
          {why.expression !== null && <code>{why.expression}</code>}
          <Values values={why.values} />
          {why.condition !== null && <Reason reason={why.condition} onPlace={onPlace} />}
        </>
      );
  }
}

/** Returns the source locations of the subformulas that are false or cannot be evaluated. */
export function failingPlaces(why: WhyJson): readonly string[] {
  const inside = (reason: ReasonJson): readonly string[] => {
    if (!isLeaf(reason)) return reason.parts.flatMap(inside);
    return reason.truth === true ? [] : [reason.place];
  };
  switch (why.kind) {
    case "property":
      return (why.refinement?.reasons ?? [why.reason]).flatMap(inside);
    case "error":
      return [why.place];
    case "deadlock":
      return why.actions.flatMap(({ reason }) => inside(reason));
    case "fair":
      return (why.prefix ?? why.actions).flatMap(({ reason }) => inside(reason));
  }
}

/** A leaf is a subformula that is not broken down further. Its `truth` is null if it cannot be evaluated. */
const isLeaf = (reason: ReasonJson): reason is LeafJson => "truth" in reason;

/** Shows the closest abstract action, and the abstract state before and after the failing step. */
function Refinement({ refinement, onPlace }: { readonly refinement: RefinementJson; readonly onPlace: OnPlace }) {
  const { module, variables, action, reasons, others } = refinement;
  return (
    <>
      <p>
        Nearest action: <code>{action}</code>
      </p>
      {reasons.map((reason, i) => (
        <Reason key={i} reason={reason} onPlace={onPlace} />
      ))}
      <table class="abstract">
        <thead>
          <tr>
            <th scope="col">{module}</th>
            <th scope="col">before</th>
            <th scope="col">after</th>
          </tr>
        </thead>
        <tbody>
          {variables.map(({ name, before, after, changes }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>
                <LongText text={before ?? "no value"} />
              </td>
              <AfterCell before={before} after={after} changes={changes} />
            </tr>
          ))}
        </tbody>
      </table>
      {others.length > 0 && <p class="note">Further off: {others.join(", ")}</p>}
    </>
  );
}

/** The value of an abstract variable after the step. If its changes are known, it is folded under them. */
function AfterCell({ before, after, changes }: Omit<RefinementJson["variables"][number], "name">) {
  if (before === after) return <td class="note">unchanged</td>;
  return (
    <td class="changed">
      {changes.length === 0 ? (
        <LongText text={after ?? "no value"} />
      ) : (
        <details>
          <summary>
            {changes.map((text) => (
              <code key={text} class="part">
                {keepArrows(text)}
              </code>
            ))}
          </summary>
          <code>{keepArrows(after ?? "")}</code>
        </details>
      )}
    </td>
  );
}

/** Lists actions, each with the reason why it is not enabled. */
function Disabled({ actions, onPlace }: { readonly actions: readonly DisabledJson[]; readonly onPlace: OnPlace }) {
  return (
    <ul class="reason">
      {actions.map(({ action, reason }) => (
        <li key={action}>
          <details>
            <summary>
              <code>{action}</code> is not enabled
            </summary>
            <Reason reason={reason} onPlace={onPlace} />
          </details>
        </li>
      ))}
    </ul>
  );
}

/** One node of the tree. It shows the values of its `bound` variables, and folds under its definition if `named`. */
function Reason({ reason, onPlace }: { readonly reason: ReasonJson; readonly onPlace: OnPlace }) {
  if (isLeaf(reason)) return <Leaf leaf={reason} onPlace={onPlace} />;
  const { named, bound, others, parts } = reason;
  const choice = bound.map(({ name, value }) => `${name} = ${value}`).join(", ");
  const inside = (
    <>
      {choice !== "" && (
        <p class="choice">
          for {choice}
          {others > 0 && ` (and ${others} more)`}
        </p>
      )}
      <ul class="reason">
        {[...parts]
          .sort((a, b) => Number(isTrue(a)) - Number(isTrue(b)))
          .map((part, i) => (
            <li key={i}>
              <Reason reason={part} onPlace={onPlace} />
            </li>
          ))}
      </ul>
    </>
  );
  if (named === null) return inside;
  return (
    <details open>
      <summary>
        <Truth truth={named.truth} /> <code>{named.text}</code>
      </summary>
      {inside}
    </details>
  );
}

/** Whether a subformula is true. True ones are listed last, because they only explain why the others matter. */
function isTrue(reason: ReasonJson): boolean {
  return isLeaf(reason) ? reason.truth === true : reason.named?.truth === true;
}

function Leaf({ leaf, onPlace }: { readonly leaf: LeafJson; readonly onPlace: OnPlace }) {
  const { text, truth, place, values, error, note, mismatch } = leaf;
  return (
    <div class="leaf">
      <Truth truth={truth} /> <code>{text}</code> <LocationLink place={place} onPlace={onPlace} />
      {note !== "" && <span class="note"> {note}</span>}
      {error !== null && <p>{error}</p>}
      {mismatch !== undefined && (
        <ul class="values">
          {mismatch.map((sentence) => (
            <li key={sentence}>
              <code>{keepArrows(sentence)}</code>
            </li>
          ))}
        </ul>
      )}
      {(truth === true || mismatch !== undefined) && values.length > 0 ? (
        <details class="more">
          <summary>values</summary>
          <Values values={values} />
        </details>
      ) : (
        <Values values={values} />
      )}
    </div>
  );
}

function Truth({ truth }: { readonly truth: boolean | null }) {
  if (truth === null) return <span class="truth fails">error</span>;
  return <span class={`truth ${truth ? "holds" : "fails"}`}>{truth ? "true" : "false"}</span>;
}

function Values({ values }: { readonly values: LeafJson["values"] }) {
  if (values.length === 0) return null;
  return (
    <ul class="values">
      {values.map(({ text, value, brief }) => (
        <li key={text}>
          <LongText text={`${text} = ${value}`} brief={brief && `${text} = ${brief}`} />
        </li>
      ))}
    </ul>
  );
}

/** Shows a long text truncated to one line until the user expands it. */
function LongText({ text, brief }: { readonly text: string; readonly brief?: string | undefined }) {
  const maxCharacters = 110;
  if (text.length <= maxCharacters) return <code>{keepArrows(text)}</code>;
  return (
    <details>
      <summary>
        {brief === undefined ? (
          <code class="cut">{text.slice(0, maxCharacters)}…</code>
        ) : (
          <code>{keepArrows(brief)}</code>
        )}
      </summary>
      <code>{keepArrows(text)}</code>
    </details>
  );
}

function LocationLink({ place, onPlace }: { readonly place: string; readonly onPlace: OnPlace }) {
  const match = /([^/\\]+):(\d+):\d+$/.exec(place);
  if (match === null) return null;
  const [, file, line] = match;
  return (
    <button type="button" class="place" data-place={place} onClick={() => onPlace(place)}>
      {file}:{line}
    </button>
  );
}
