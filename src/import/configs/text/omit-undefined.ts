/** Removes undefined values. */
export function omitUndefined<T extends object>(values: {
  readonly [K in keyof T]: T[K] | undefined;
}): {
  [K in keyof T]?: Exclude<T[K], undefined>;
} {
  return Object.fromEntries(
    Object.entries(values).filter(([, value]) => value !== undefined),
  ) as ReturnType<typeof omitUndefined<T>>;
}
