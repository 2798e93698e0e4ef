import type { Row } from "./expressions.ts";

/**
 * Strings in place of sequences. TLC supports only Len, Tail, SubSeq and \o on them. Each row has an expression, and
 * its value or the code of its error:
 * - E502, E513, E521, E529: the operator does not accept a string, or a string with a sequence;
 * - E504: Tail of the empty sequence;
 * - E505: SubSeq out of bounds;
 * - E508, E525: values of different kinds cannot be compared.
 */
export const texts: readonly Row[] = [
  ['Len("ab")', "2"],
  ['Len("")', "0"],
  ['Head("ab")', "E513"],
  ['Head("")', "E513"],
  ['Tail("ab")', '"b"'],
  ['Tail("")', "E504"],
  ['Append("ab", 3)', "E513"],
  ['Append("", 3)', "E513"],
  ['Append("ab", "c")', "E513"],
  ['Append("", "c")', "E513"],
  ['"ab" \\o "ab"', '"abab"'],
  ['"" \\o ""', '""'],
  ['"ab" \\o "z"', '"abz"'],
  ['"" \\o "z"', '"z"'],
  ['"ab" \\o <<7>>', "E521"],
  ['"" \\o <<7>>', "E521"],
  ['"z" \\o "ab"', '"zab"'],
  ['"z" \\o ""', '"z"'],
  ['<<7>> \\o "ab"', "E513"],
  ['<<7>> \\o ""', "E513"],
  ['SubSeq("ab", 1, 1)', '"a"'],
  ['SubSeq("", 1, 1)', "E505"],
  ['SubSeq("ab", 2, 1)', '""'],
  ['SubSeq("", 2, 1)', '""'],
  ['SubSeq("ab", 1, 9)', "E505"],
  ['SubSeq("", 1, 9)', "E505"],
  ['SubSeq("ab", 0, 1)', "E505"],
  ['SubSeq("", 0, 1)', "E505"],
  ['SelectSeq("ab", LAMBDA x : TRUE)', "E513"],
  ['SelectSeq("", LAMBDA x : TRUE)', "E513"],
  ['SortSeq("ab", LAMBDA x, y : FALSE)', "E513"],
  ['SortSeq("", LAMBDA x, y : FALSE)', "E513"],
  ['"ab"[1]', "E502"],
  ['""[1]', "E502"],
  ['DOMAIN "ab"', "E529"],
  ['DOMAIN ""', "E529"],
  ['"ab" \\in Seq(STRING)', "E525"],
  ['"" \\in Seq(STRING)', "E525"],
  ['"ab" \\in Seq({1, 2})', "E525"],
  ['"" \\in Seq({1, 2})', "E525"],
  ['ToString("ab")', '"\\"ab\\""'],
  ['ToString("")', '"\\"\\""'],
  ['"ab" = "ab"', "TRUE"],
  ['"" = "ab"', "FALSE"],
  ['<<1, 2>> = "ab"', "E508"],
  ['"ab" = <<1, 2>>', "E508"],
  ['"" = <<1, 2>>', "E508"],
  ['Tail(Tail("ab"))', '""'],
  ['Tail(Tail(""))', "E504"],
  ['Tail(Tail(Tail("ab")))', "E504"],
  ['Tail(Tail(Tail("")))', "E504"],
];
