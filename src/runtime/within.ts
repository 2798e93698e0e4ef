/** Returns the value of a promise, or `otherwise` if it takes longer than `milliseconds`. */
export function within<T>(milliseconds: number, promise: Promise<T>, otherwise: T): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(resolve, milliseconds, otherwise);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
