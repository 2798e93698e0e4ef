import { useLayoutEffect, useRef } from "preact/hooks";

/**
 * Returns a ref for a scroll container. Whenever `inputs` or the container's size change, it scrolls the first match of
 * `selector` into view, respecting its `scroll-padding` in pixels. `scrollIntoView` would also scroll the page.
 *
 * "row" and "column" scroll vertically and horizontally, as little as possible. "top" moves the match to the top.
 */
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
