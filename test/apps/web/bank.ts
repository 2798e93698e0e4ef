/** A spec without a configuration. It violates NoOverdraft after 4 steps. */
export const bank = String.raw`---- MODULE Bank ----
EXTENDS Integers
VARIABLES left, right
Init == left = 3 /\ right = 0
Pay == left >= 0 /\ left' = left - 1 /\ right' = right + 1
Refund == right > 0 /\ right' = right - 1 /\ left' = left + 1
Next == Pay \/ Refund
Total == left + right = 3
NoOverdraft == left >= 0
====`;

export const bankWithoutOverdraft = bank.replace("NoOverdraft == left >= 0\n", "");

/** Returns a script that pastes a text into the playground's editor, without the system's clipboard. */
export const pasteScript = (text: string): string => `{
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", ${JSON.stringify(text)});
  const paste = Object.assign(new Event("paste", { bubbles: true, cancelable: true }), { clipboardData });
  document.querySelector(".cm-content").dispatchEvent(paste);
}`;
