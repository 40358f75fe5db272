import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { topology } from '../../testing/topology-builder.ts';
import { drawViewWithPanelOptions } from './short-view.ts';
import { withoutVerdict } from './title.ts';

it('keeps the heading of an edited text, but not its verdict', () => {
  const { text } = drawViewWithPanelOptions(
    indexTopology(topology().stacked(3).build()),
    'cluster',
    {
      language: 'en',
      components: false,
      caption: { heading: 'prod', verdict: 'Survives any one host.' },
    },
  );
  expect(text.match(/Survives/g)).toHaveLength(2);
  expect(withoutVerdict(text)).not.toContain('Survives');
  expect(withoutVerdict(text)).toContain('quorate-title["prod"]');
});
