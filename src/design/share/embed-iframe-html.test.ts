// @vitest-environment jsdom
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { embedIframeHtml } from './embed-iframe-html.ts';

const base = 'https://example.org/quorate/';

function elementsOf(code: string): Element[] {
  return [...new DOMParser().parseFromString(code, 'text/html').querySelectorAll('*')].filter(
    ({ localName }) => !['html', 'head', 'body'].includes(localName),
  );
}

describe('embed code', () => {
  it('is an iframe of the embed page', () => {
    expect(embedIframeHtml({ base, word: 'quorate1:abc', name: 'prod' })).toBe(
      '<iframe src="https://example.org/quorate/embed.html#quorate1:abc" title="prod" width="100%" height="500" loading="lazy" frameborder="0"></iframe>',
    );
  });

  it('can be dark for every reader', () => {
    const code = embedIframeHtml({ base, word: 'picture1:abc', name: 'prod', isDark: true });
    expect(code).toContain('embed.html?theme=dark#picture1:abc"');
  });

  it('treats a name as text, whatever it contains', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.string(),
          fc.constantFrom('"><script>alert(1)</script>', "' onload='x", '&lt;'),
        ),
        (name) => {
          const code = embedIframeHtml({ base, word: 'quorate1:abc', name });
          const elements = elementsOf(code);
          const [shown] = elements.slice(-1);
          expect(elements.map(({ localName }) => localName)).toEqual(['iframe']);
          expect(shown?.getAttribute('title')).toBe(
            name.replaceAll(/\s+/g, ' ').replaceAll('\0', '\u{fffd}'),
          );
          expect(shown?.attributes).toHaveLength(6);
        },
      ),
    );
  });
});
