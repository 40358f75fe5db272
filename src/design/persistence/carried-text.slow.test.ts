import { base64urlnopad } from '@scure/base';
import * as fc from 'fast-check';
import { deflateSync, strToU8 } from 'fflate';
import { describe, expect, it } from 'vitest';
import { publishableDesign } from '../model/secrets/publishable-design.ts';
import { arbitraryTopology } from '../../testing/generators/arbitrary-topology.ts';
import { renderMessage } from '../model/message.ts';
import { templates } from '../model/templates/registry.ts';
import { readEncodedTopology } from './read-encoded-topology.ts';
import { encodeTopology } from './encoded-topology.ts';
import { writeDocument } from './write-document.ts';
import { carriedPrefix } from './carried-word.ts';

function errorText(text: string): string {
  const result = readEncodedTopology(text, 'The link');
  if (result.ok) throw new Error('should not be read');
  return renderMessage(result.message, 'en');
}

function encodeText(text: string): string {
  return carriedPrefix + base64urlnopad.encode(deflateSync(strToU8(text)));
}

describe('encodeTopology', () => {
  it('restores any design exactly, apart from its secrets', async () => {
    await fc.assert(
      fc.property(arbitraryTopology(), (topology) => {
        const word = encodeTopology(topology);
        expect(word).toMatch(/^quorate1:[\w-]+$/);
        const result = readEncodedTopology(word, 'x');
        expect(result.ok && writeDocument(result.topology)).toBe(
          writeDocument(publishableDesign(topology)),
        );
        expect(result.ok && encodeTopology(result.topology)).toBe(word);
      }),
    );
  });

  it('fits a template into a chat message', () => {
    const lengths = templates.map(({ build }) => encodeTopology(build()).length);
    expect(Math.max(...lengths)).toBeLessThan(4_000);
  });
});

describe('readEncodedTopology', () => {
  const word = encodeTopology(templates[0]!.build());

  it('ignores line breaks and spaces', () => {
    const broken = word.replace(/(.{76})/g, '$1\r\n  ');
    expect(readEncodedTopology(broken, 'x')).toEqual(readEncodedTopology(word, 'x'));
  });

  it('explains what is wrong with a text without a design', () => {
    expect(errorText('flowchart LR')).toMatch(/The link does not contain a Quorate design/);
    expect(errorText('quorate2:abcd')).toMatch(/newer version of Quorate \(format 2,/);
    expect(errorText(carriedPrefix)).toMatch(/damaged/);
    expect(errorText(`${carriedPrefix}<script>`)).toMatch(/damaged/);
    expect(errorText(word.slice(0, -9))).toMatch(/damaged/);
    expect(errorText(encodeText('{"format":'))).toMatch(/The link ends unexpectedly/);
    expect(errorText(encodeText('{}'))).toMatch(/^The link: /);
  });

  it('never throws for a damaged text', async () => {
    await fc.assert(
      fc.property(fc.nat(word.length), fc.string(), (at, other) => {
        const bent = word.slice(0, at) + other + word.slice(at + 1);
        expect(() => readEncodedTopology(bent, 'x')).not.toThrow();
        expect(() => readEncodedTopology(carriedPrefix + other, 'x')).not.toThrow();
      }),
    );
  });

  it('stops unpacking when the text becomes too long', () => {
    expect(errorText(encodeText('[' + ' '.repeat(60_000_000)))).toMatch(/larger than 20 MB/);
  });
});
