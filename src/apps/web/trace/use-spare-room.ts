import type { RefObject } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

/** The pixels that stay free below the state, so that one with another row needs no scrolling. */
const margin = 32;

/** Returns a reference for the column of the state. Its `--spare` is the height that the first shown state leaves
 *  empty. It is measured only on load and on resizing, so that the panes do not move from step to step. */
export function useSpareRoom(): RefObject<HTMLDivElement | null> {
  const column = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const measure = (): void => {
      column.current?.style.removeProperty("--spare");
      const area = column.current?.querySelector(".state-tab > .scroll");
      if (area == null) return;
      const bottoms = [...area.querySelectorAll("table")].map((table) => table.getBoundingClientRect().bottom);
      const spare = area.getBoundingClientRect().bottom - Math.max(area.getBoundingClientRect().top, ...bottoms);
      column.current?.style.setProperty("--spare", `${Math.max(0, Math.floor(spare) - margin)}px`);
    };
    measure();
    addEventListener("resize", measure);
    return () => removeEventListener("resize", measure);
  }, []);
  return column;
}
