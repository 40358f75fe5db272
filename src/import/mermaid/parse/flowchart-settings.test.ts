import { expect, it } from 'vitest';
import { dropNonFlowchartDefaults } from './flowchart-settings.ts';

it('keeps only the settings for flowcharts and diagram detection', () => {
  const defaults = {
    theme: 'default',
    secure: ['maxEdges'],
    flowchart: { curve: 'basis', defaultRenderer: 'dagre-wrapper' },
    class: { padding: 5, defaultRenderer: 'dagre-wrapper' },
    themeVariables: { lineColor: '#333' },
  };
  dropNonFlowchartDefaults(defaults);
  expect(defaults).toEqual({
    theme: 'default',
    secure: ['maxEdges'],
    flowchart: { curve: 'basis', defaultRenderer: 'dagre-wrapper' },
    class: { defaultRenderer: 'dagre-wrapper' },
    themeVariables: {},
  });
});
