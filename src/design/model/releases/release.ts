/** The parts of a version, `major.minor.patch`. `patch` is undefined if the text has none. */
export interface Release {
  readonly major: number;
  readonly minor: number;
  readonly patch: number | undefined;
}

/** Reads a version of Kubernetes or etcd, with or without `v`. Undefined for anything else. */
export function parseRelease(text: string): Release | undefined {
  const match = /^v?(\d{1,3})\.(\d{1,3})(?:\.(\d{1,3}))?$/.exec(text.trim());
  if (match === null) return undefined;
  const [, major, minor, patch] = match;
  return {
    major: Number(major),
    minor: Number(minor),
    patch: patch === undefined ? undefined : Number(patch),
  };
}

/**
 * Whether the first version is certainly older than the second. Without a patch number, it can be
 * any patch of the minor version. An invalid text is never older or newer.
 */
export function isOlder(a: Release | string, b: Release | string): boolean {
  const one = typeof a === 'string' ? parseRelease(a) : a;
  const other = typeof b === 'string' ? parseRelease(b) : b;
  if (one === undefined || other === undefined) return false;
  if (one.major !== other.major) return one.major < other.major;
  if (one.minor !== other.minor) return one.minor < other.minor;
  return (one.patch ?? Infinity) < (other.patch ?? 0);
}

export function isSameMinor(one: string, other: string): boolean {
  return parseRelease(one)?.minor === parseRelease(other)?.minor;
}

export function releaseText({ major, minor, patch }: Release): string {
  return [major, minor, ...(patch === undefined ? [] : [patch])].join('.');
}
