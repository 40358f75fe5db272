import { expect, it } from 'vitest';
import { mermaidLabel } from './mermaid-label.ts';

it('keeps names in labels of several lines from being read as icons and formulas', () => {
  expect(mermaidLabel('fa:fa-server db\n$$x$$')).toBe(
    '"fa#58;#8203;fa-server db<br/>#36;#8203;#36;x#36;#8203;#36;"',
  );
  // A one-line label needs no zero-width space, because Mermaid does not find escaped icons or
  // formulas in it.
  expect(mermaidLabel('fa:fa-server $$')).toBe('"fa#58;fa-server #36;#36;"');
});
