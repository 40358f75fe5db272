import { expect, it } from 'vitest';
import { mermaidLabel } from '../../format/mermaid-label.ts';
import { maskEntityCodes, unmaskEntityCodes } from './label-codes.ts';

it.each([
  'Hall #1',
  '"blue" & <b>',
  '3 [spare]',
  '&quot; &#35; #35;',
  '$$x^2$$',
  'fa:fa-server db',
])('gives Mermaid %s without codes, and gives it back', (name) => {
  const text = maskEntityCodes(`a[${mermaidLabel(name)}]`);
  expect(text).not.toMatch(/#\w+;|[&<>$]/);
  expect(unmaskEntityCodes(text)).toBe(`a["${name}"]`);
});

it('leaves colours and unknown codes alone', () => {
  const text = 'a["#unknown; é"]\nclassDef x fill:#f96,color:#333;\n';
  expect(maskEntityCodes(text)).toBe(text);
});
