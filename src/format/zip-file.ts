import { strToU8 } from 'fflate';

/** The content of an entry as the zip holds it. */
export interface PackedContent {
  readonly parts: readonly Uint8Array[];
  /** Whether the parts are a deflate stream. Otherwise they are the content itself. */
  readonly isDeflated: boolean;
  /** Length and CRC-32 of the unpacked content. */
  readonly size: number;
  readonly checksum: number;
}

export interface PackedFile {
  readonly path: string;
  /** Unix permission bits. */
  readonly mode: number;
  readonly content: PackedContent;
}

/** Bytes of each record without the path. */
const lengths = { local: 30, central: 46, end64: 56, locator: 20, end: 22 } as const;

const version = 20;
const version64 = 45;
const unixHost = 3;
const utf8Paths = 0x800;
const deflated = 8;
/** 1980-01-01, the earliest date that a zip can hold. Same files, same bytes. */
const entryDate = 0x21;
const regularFile = 0o100000;
/** The usual end of a zip counts in 16 bits, which the largest designs exceed. */
const mostEntries = 0xff_ff;

/**
 * Writes a zip of less than 4 GiB, as PKWARE's APPNOTE.TXT describes it in 4.3. The writer of fflate
 * takes several times as long for thousands of entries.
 */
export function writeZip(entries: readonly PackedFile[]): Uint8Array<ArrayBuffer> {
  let [directoryAt, directoryLength] = [0, 0];
  const placed = entries.map(({ path, mode, content }) => {
    const name = strToU8(path);
    const packedSize = content.parts.reduce((sum, part) => sum + part.length, 0);
    const [at, listedAt] = [directoryAt, directoryLength];
    directoryAt += lengths.local + name.length + packedSize;
    directoryLength += lengths.central + name.length;
    return { name, mode, content, packedSize, at, listedAt };
  });
  const end = endOfZip(entries.length, directoryAt, directoryLength);
  const zip = new Uint8Array(directoryAt + directoryLength + end.length);
  const view = new DataView(zip.buffer);
  for (const { name, mode, content, packedSize, at, listedAt } of placed) {
    view.setUint32(at, 0x04_03_4b_50, true);
    view.setUint16(at + 4, version, true);
    view.setUint16(at + 6, utf8Paths, true);
    view.setUint16(at + 8, content.isDeflated ? deflated : 0, true);
    view.setUint16(at + 12, entryDate, true);
    view.setUint32(at + 14, content.checksum, true);
    view.setUint32(at + 18, packedSize, true);
    view.setUint32(at + 22, content.size, true);
    view.setUint16(at + 26, name.length, true);
    zip.set(name, at + lengths.local);
    let next = at + lengths.local + name.length;
    for (const part of content.parts) {
      zip.set(part, next);
      next += part.length;
    }
    const listed = directoryAt + listedAt;
    view.setUint32(listed, 0x02_01_4b_50, true);
    view.setUint16(listed + 4, (unixHost << 8) | version, true);
    // The directory repeats the fields of the entry's own header.
    zip.copyWithin(listed + 6, at + 4, at + lengths.local);
    view.setUint16(listed + 40, regularFile | mode, true);
    view.setUint32(listed + 42, at, true);
    zip.set(name, listed + lengths.central);
  }
  zip.set(end, directoryAt + directoryLength);
  return zip;
}

function endOfZip(count: number, directoryAt: number, directoryLength: number): Uint8Array {
  const at = count < mostEntries ? 0 : lengths.end64 + lengths.locator;
  const view = new DataView(new ArrayBuffer(at + lengths.end));
  if (at > 0) {
    view.setUint32(0, 0x06_06_4b_50, true);
    view.setUint32(4, lengths.end64 - 12, true);
    view.setUint16(12, version64, true);
    view.setUint16(14, version64, true);
    view.setUint32(24, count, true);
    view.setUint32(32, count, true);
    view.setUint32(40, directoryLength, true);
    view.setUint32(48, directoryAt, true);
    view.setUint32(lengths.end64, 0x07_06_4b_50, true);
    view.setUint32(lengths.end64 + 8, directoryAt + directoryLength, true);
    // The number of disks.
    view.setUint32(lengths.end64 + 16, 1, true);
  }
  view.setUint32(at, 0x06_05_4b_50, true);
  view.setUint16(at + 8, Math.min(count, mostEntries), true);
  view.setUint16(at + 10, Math.min(count, mostEntries), true);
  view.setUint32(at + 12, directoryLength, true);
  view.setUint32(at + 16, directoryAt, true);
  return new Uint8Array(view.buffer);
}
