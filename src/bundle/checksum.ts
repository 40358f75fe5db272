/** The polynomial of CRC-32, with x⁰ in the highest bit. */
const polynomial = 0xed_b8_83_20;
const one = 0x80_00_00_00;

const timesX = (value: number): number => (value >>> 1) ^ (value & 1 ? polynomial : 0);

const table = Int32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit += 1) value = timesX(value);
  return value;
});

function feed(start: number, bytes: Uint8Array): number {
  let state = start;
  for (let at = 0; at < bytes.length; at += 1)
    state = (table[(state ^ (bytes[at] ?? 0)) & 255] ?? 0) ^ (state >>> 8);
  return state;
}

function product(left: number, right: number): number {
  let [sum, term] = [0, right];
  for (let bits = left; bits !== 0; bits <<= 1) {
    if (bits & one) sum ^= term;
    term = timesX(term);
  }
  return sum;
}

export const checksumOf = (bytes: Uint8Array): number => ~feed(-1, bytes);

/**
 * Returns a function for the CRC-32 of any start followed by `end`. It does not read `end` again, as
 * fflate would for each of a thousand files with the same last lines.
 */
export function checksumBefore(end: Uint8Array): (start: Uint8Array) => number {
  const ofEnd = checksumOf(end);
  let shift: number | undefined;
  return (start) => {
    if (start.length === 0) return ofEnd;
    shift ??= feed(one, new Uint8Array(end.length));
    return product(checksumOf(start), shift) ^ ofEnd;
  };
}
