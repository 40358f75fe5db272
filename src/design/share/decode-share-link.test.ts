import { describe, expect, it } from 'vitest';
import { renderMessage } from '../model/message.ts';
import { templates } from '../model/templates/registry.ts';
import { encodeTopology } from '../persistence/encoded-topology.ts';
import { decodeShareLink } from './decode-share-link.ts';

const [template] = templates;
if (template === undefined) throw new Error('there are templates');
const word = encodeTopology(template.build());

describe('share link', () => {
  it('restores its design', () => {
    expect(decodeShareLink(word)).toEqual({ ok: true, topology: template.build() });
  });

  it.each([
    ['cut off', word.slice(0, -20), 'The link is damaged', '该链接已损坏'],
    ['of a later version', 'quorate9:abc', 'The link was created with a newer', '该链接由更新版本'],
    [
      'of something else',
      'quorate1:q1YqUbKqVkorSs1R0lFKLEkpVrKqrlUqLkksSgUA',
      'The link',
      '该链接',
    ],
  ])('that is %s is refused in both languages', (_, broken, english, chinese) => {
    const reading = decodeShareLink(broken);
    expect(reading.ok).toBe(false);
    if (reading.ok) return;
    expect(renderMessage(reading.message, 'en')).toContain(english);
    expect(renderMessage(reading.message, 'zh')).toContain(chinese);
  });
});
