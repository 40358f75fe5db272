import { Unzip, UnzipInflate, unzipSync } from 'fflate';
import { concatByteChunks, slice } from './inflate-up-to.ts';

export interface UnzipLimits {
  /** Maximum unpacked size of one file in bytes. */
  readonly each: number;
  /** Maximum unpacked size of all wanted files together, in bytes. */
  readonly all: number;
}

/**
 * Unpacks the wanted files of a zip, by their paths. Stops as soon as they exceed the limits,
 * whatever sizes the zip declares, so a zip bomb costs little. Never throws.
 */
export function unzipUpTo(
  bytes: Uint8Array,
  isWanted: (path: string) => boolean,
  { each, all }: UnzipLimits,
): ReadonlyMap<string, Uint8Array> | 'damaged' | 'too-large' {
  const files = new Map<string, Uint8Array>();
  let total = 0;
  let fault: 'damaged' | 'too-large' | undefined;
  const unzip = new Unzip((file) => {
    if (!isWanted(file.name)) return;
    const parts: Uint8Array[] = [];
    let size = 0;
    file.ondata = (error, part, isLast) => {
      if (error !== null) fault = 'damaged';
      parts.push(part);
      size += part.length;
      total += part.length;
      if (size > each || total > all) fault ??= 'too-large';
      else if (isLast) files.set(file.name, concatByteChunks(parts));
    };
    file.start();
  });
  unzip.register(UnzipInflate);
  try {
    // Only validates the zip's directory, without unpacking. It throws for a truncated zip, which
    // could lack whole files.
    unzipSync(bytes, { filter: () => false });
    for (let at = 0; at < bytes.length; at += slice) {
      unzip.push(bytes.subarray(at, at + slice), at + slice >= bytes.length);
      if (fault !== undefined) return fault;
    }
  } catch {
    return 'damaged';
  }
  return files;
}
