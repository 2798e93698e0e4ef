import { useLayoutEffect, useRef } from "preact/hooks";

/** Returns a ref for a scroll container that keeps the first match of `selector` inside its `scroll-padding` (in
 *  pixels), whenever `inputs` or its size change. `scrollIntoView` would also scroll the page around it. */
export function useKeepInView(selector: string, align: "row" | "column" | "top", inputs: readonly unknown[]) {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const container = ref.current;
    if (container === null) return;
    const reveal = (): void => {
      const target = container.querySelector(selector)?.getBoundingClientRect();
      if (target === undefined) return;
      const { left, top } = container.getBoundingClientRect();
      const style = getComputedStyle(container);
      const padding = Number.parseFloat(align === "column" ? style.scrollPaddingLeft : style.scrollPaddingTop) || 0;
      if (align === "column")
        container.scrollLeft += distance(target.left - left - padding, target.right - left - container.clientWidth);
      else if (align === "row")
        container.scrollTop += distance(target.top - top - padding, target.bottom - top - container.clientHeight);
      else container.scrollTop += target.top - top - padding;
    };
    reveal();
    const observer = new ResizeObserver(reveal);
    observer.observe(container);
    return () => observer.disconnect();
  }, [...inputs]);
  return ref;
}

/** The shortest scroll distance, given how far each edge of the target lies past the same edge of the view. */
const distance = (start: number, end: number): number => Math.min(Math.floor(start), Math.max(0, Math.ceil(end)));
