import { expect, it } from 'vitest';
import { sanitizeMermaidSource } from './mermaid-source.ts';

it('keeps plain text and line numbers, except for trailing spaces', () => {
  expect(sanitizeMermaidSource('flowchart LR  \n  a --> b \t\n')).toEqual({
    text: 'flowchart LR\n  a --> b',
    lines: [1, 2],
  });
});

it('removes front matter, directives and comments, and keeps the line numbers', () => {
  const text = [
    '---',
    'config:',
    '  securityLevel: loose',
    '---',
    '%%{init: {',
    '  "securityLevel": "loose"',
    '}}%%',
    'flowchart LR',
    '  %% a comment',
    '',
    '  a --> b %%{init: {"flowchart": {}} }%%',
  ].join('\r\n');
  const { text: bare, lines } = sanitizeMermaidSource(text);
  expect(bare.split('\n').map((line) => line.trim())).toEqual(['flowchart LR', 'a --> b']);
  expect(lines).toEqual([8, 11]);
});

it.each([
  '%%{init: {"securityLevel": "loose"}\nflowchart LR',
  '%%%%{init: {}}%%{init: {"theme": "x"}}%%\nflowchart LR',
  '---\na: 1\n---\n---\nconfig: {securityLevel: loose}\n---\nflowchart LR',
  '%%{init}%%%%{init: {}}%%\nflowchart LR',
])('leaves no directive and no front matter in %j', (text) => {
  expect(sanitizeMermaidSource(text).text.trim()).toBe('flowchart LR');
});

it('removes attributes from tags, and keeps all positions', () => {
  const label = 'a["<img src=x onerror=alert(1)><br/>x<b>y</b><svg/onload=alert(1)>"] <--> b';
  const { text } = sanitizeMermaidSource(`flowchart LR\n${label}`);
  expect(text).not.toMatch(/onerror|onload|src/);
  expect(text.indexOf('x<b>y</b>')).toBe(`flowchart LR\n${label}`.indexOf('x<b>y</b>'));
  expect(text).toContain('<br/>');
  expect(text).toHaveLength(`flowchart LR\n${label}`.length);
  expect(text.endsWith('"] <--> b')).toBe(true);
});

it('reads long texts of unclosed tags, directives and front matter', () => {
  for (const text of [`<${'a'.repeat(200_000)}`, `${'<a '.repeat(60_000)}b`]) {
    expect(sanitizeMermaidSource(text).text).toBe(text);
  }
  for (const piece of ['%%{', '%%{}%%', '---\n']) {
    expect(sanitizeMermaidSource(piece.repeat(60_000)).text).toBe('');
  }
});
