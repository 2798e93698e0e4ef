// Layout components of the web pages: foldable panes, and the splitters between them.
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";

interface PaneProps {
  readonly title: string;
  readonly class: string;
  /** Shown beside the title while the pane is open. */
  readonly caption?: ComponentChildren;
  readonly startsFolded?: boolean;
  /** Whenever this changes to an object, the pane unfolds, and the page scrolls to it. */
  readonly revealedFor?: object | null;
  readonly children: ComponentChildren;
}

/** A region that folds to its title. Folded content stays mounted, and so keeps its state. */
export function Pane({ title, class: name, caption, startsFolded = false, revealedFor = null, children }: PaneProps) {
  const [isFolded, setFolded] = useState(startsFolded);
  const section = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (revealedFor !== null) setFolded(false);
  }, [revealedFor]);
  useLayoutEffect(() => {
    if (revealedFor !== null && !isFolded) section.current?.scrollIntoView({ block: "nearest" });
  }, [revealedFor, isFolded]);
  return (
    <section ref={section} class={`pane ${name} ${isFolded ? "folded" : ""}`} aria-label={title}>
      <h2>
        <button type="button" aria-expanded={!isFolded} onClick={() => setFolded(!isFolded)}>
          {title}
        </button>
        <span class="caption">{caption}</span>
      </h2>
      {children}
    </section>
  );
}

interface SplitterProps {
  readonly label: string;
  readonly dimension: "width" | "height";
  /** The sibling whose `--size` is set; the other one takes the remaining space. */
  readonly resizes: "previous" | "next";
}

// Sizes are in percent of the parent element.
const minSize = 8;
const maxSize = 80;
const keyStep = 3;

/** The border between two panes: drag it or use the arrow keys; a double click restores the default size. */
export function Splitter({ label, dimension, resizes }: SplitterProps) {
  const bar = useRef<HTMLHRElement>(null);
  const [size, setSize] = useState(0); // only for assistive technology: the layout reads `--size`
  const sign = resizes === "previous" ? 1 : -1;
  const pane = (): HTMLElement | null => {
    const sibling = bar.current?.[`${resizes}ElementSibling`];
    return sibling instanceof HTMLElement ? sibling : null;
  };
  const percent = (pixels: number): number =>
    (100 * pixels) / (bar.current?.parentElement?.getBoundingClientRect()[dimension] || 1);
  const measure = (): number => percent(pane()?.getBoundingClientRect()[dimension] ?? 0);
  const moveBy = (distance: number): void => {
    pane()?.style.setProperty("--size", `${Math.max(minSize, Math.min(maxSize, measure() + sign * distance))}%`);
    setSize(measure());
  };
  useLayoutEffect(() => setSize(measure()), []);
  return (
    <hr
      ref={bar}
      class={`splitter ${dimension}`}
      tabIndex={0}
      aria-label={label}
      aria-orientation={dimension === "width" ? "vertical" : "horizontal"}
      aria-valuenow={Math.round(size)}
      onPointerDown={(event) => {
        event.preventDefault(); // no text selection while dragging
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerMove={({ currentTarget, pointerId, clientX, clientY }) => {
        if (!currentTarget.hasPointerCapture(pointerId)) return;
        const { x, y } = currentTarget.getBoundingClientRect();
        moveBy(percent(dimension === "width" ? clientX - x : clientY - y));
      }}
      onKeyDown={(event) => {
        const direction = { ArrowLeft: -1, ArrowUp: -1, ArrowRight: 1, ArrowDown: 1 }[event.key];
        if (direction === undefined) return;
        event.preventDefault();
        moveBy(direction * keyStep);
      }}
      onDblClick={() => {
        pane()?.style.removeProperty("--size");
        setSize(measure());
      }}
    />
  );
}
