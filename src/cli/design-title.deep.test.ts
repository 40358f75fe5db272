import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templates } from '../design/model/templates/registry.ts';
import { designTitle } from '../picture/design-title.ts';
import { runCommandLine } from './run.ts';

const commands = [
  ['analyze'],
  ['check', '--format', 'markdown'],
  ['compare', 'single-master'],
  ['compare', 'single-master', '--format', 'markdown'],
];

it.each(commands)('%s gives a design without a name the title of its picture', async (...args) => {
  for (const template of templates.slice(0, 4)) {
    const design = { ...template.build(), metadata: { name: 'untitled', description: '' } };
    let out = '';
    await runCommandLine([...args, '-'], {
      readStandardInput: async () => new TextEncoder().encode(JSON.stringify(design)),
      print: (text) => {
        out += text;
      },
      log: () => undefined,
    });
    // Diagrams keep the stored name, so that pages with older diagrams stay up to date.
    const text = out.replaceAll(/```mermaid[^]*?```/g, '');
    expect(text).toContain(designTitle(indexTopology(design), 'en'));
    expect(text).not.toContain('untitled');
  }
});
