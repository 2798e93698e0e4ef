export const geometricMean = (numbers: readonly number[]): number =>
  numbers.reduce((product, number) => product * number) ** (1 / numbers.length);
