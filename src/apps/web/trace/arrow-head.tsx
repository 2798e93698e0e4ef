/** The head of arrows that end with `url(#head)`, in the color of their line. */
export function ArrowHead() {
  return (
    <marker
      id="head"
      viewBox="0 0 8 8"
      refX="8"
      refY="4"
      markerWidth="9"
      markerHeight="9"
      markerUnits="userSpaceOnUse"
      orient="auto"
    >
      <path d="M0,0 L8,4 L0,8 z" />
    </marker>
  );
}
