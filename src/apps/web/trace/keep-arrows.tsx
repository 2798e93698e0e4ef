import type { ComponentChildren } from "preact";

/** Returns text that does not wrap inside `|->` or `->`, where browsers would break after the hyphen. A word joiner
 *  would do the same, but would be copied with the text. */
export function keepArrows(text: string): ComponentChildren {
  // the pattern has a group, so the arrows are the parts with odd indexes
  return text.split(/(\|?->)/).map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      <span key={i} class="unbroken">
        {part}
      </span>
    ),
  );
}
