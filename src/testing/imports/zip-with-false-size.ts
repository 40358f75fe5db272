import { zipSync, type Zippable } from 'fflate';

/** A zip whose directory claims that its file has ten bytes. The real content is larger. */
export function zipWithFalseSize(file: Zippable): Uint8Array {
  const bytes = zipSync(file, { level: 1 });
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const directory = view.getUint32(bytes.length - 6, true);
  view.setUint32(directory + 24, 10, true);
  return bytes;
}
