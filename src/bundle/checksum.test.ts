import { gzipSync } from 'node:zlib';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { checksumBefore } from './checksum.ts';

it('gives the checksum that zlib gives for start and end together', () => {
  const bytes = fc.uint8Array({ maxLength: 600, size: 'max' });
  fc.assert(
    fc.property(fc.oneof(bytes, fc.constant(new Uint8Array())), bytes, (start, end) => {
      const gzip = gzipSync(Buffer.concat([start, end]));
      expect(checksumBefore(end)(start) | 0).toBe(gzip.readInt32LE(gzip.length - 8));
    }),
    { seed: 1 },
  );
});
