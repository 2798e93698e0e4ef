/** The keywords of PlusCal, in both syntaxes. */
export const algorithmWords: ReadonlySet<string> = new Set(
  (
    "algorithm assert await begin call define do either else elsif end fair goto if macro or print procedure process return " +
    "skip then variable variables when while with"
  ).split(" "),
);
