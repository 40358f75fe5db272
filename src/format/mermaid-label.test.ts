import { expect, it } from 'vitest';
import { mermaidLabel } from './mermaid-label.ts';

it('keeps names in labels of several lines from being read as icons and formulas', () => {
  expect(mermaidLabel('fa:fa-server db\n$$x$$')).toBe(
    '"fa#58;#8203;fa-server db<br/>#36;#8203;#36;x#36;#8203;#36;"',
  );
  // Mermaid does not look for them in labels of one line.
  expect(mermaidLabel('fa:fa-server $$')).toBe('"fa#58;fa-server #36;#36;"');
});
