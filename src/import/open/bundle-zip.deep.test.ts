import { strToU8, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { zipWithFalseSize } from '../../testing/imports/zip-with-false-size.ts';
import { renderMessage } from '../../design/model/message.ts';
import { looksLikeZip, maxTopologyBytes, readBundleZip } from './bundle-zip.ts';

describe('readBundleZip', () => {
  it('reads the topology in a bundle', () => {
    const bytes = zipSync({ 'README.md': strToU8('# x'), 'topology.json': strToU8('{"a":1}') });
    expect(looksLikeZip(bytes)).toBe(true);
    expect(readBundleZip(bytes, 'x.zip')).toEqual({ ok: true, text: '{"a":1}' });
  });

  const refused = (bytes: Uint8Array): string => {
    const result = readBundleZip(bytes, 'x.zip');
    if (result.ok) throw new Error('was read');
    return renderMessage(result.message, 'en');
  };

  it('reports a zip without a topology', () => {
    expect(refused(zipSync({ 'a.txt': strToU8('a') }))).toMatch('contains no topology.json');
  });

  it('reports a truncated zip', () => {
    const bytes = zipSync({ 'topology.json': strToU8('{"a":1}'.repeat(1000)) });
    expect(refused(bytes.slice(0, bytes.length / 2))).toMatch('not a valid zip');
  });

  it('does not unpack a topology that is too large', () => {
    const bytes = zipSync({ 'topology.json': new Uint8Array(maxTopologyBytes + 1) });
    expect(bytes.length).toBeLessThan(100_000);
    expect(refused(bytes)).toMatch('larger than 20 MB');
  });

  it('stops unpacking at the limit, even if the zip claims a small size', () => {
    const bytes = zipWithFalseSize({ 'topology.json': new Uint8Array(maxTopologyBytes + 1) });
    expect(refused(bytes)).toMatch('larger than 20 MB');
  });
});
