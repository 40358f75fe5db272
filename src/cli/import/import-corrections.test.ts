import { describe, expect, it } from 'vitest';
import type { ImportCandidate } from '../../import/import-candidate.ts';
import { importMermaidFile } from '../../import/mermaid/mermaid-file.ts';
import { correctionsOf, refuseUnknownNodes } from './import-corrections.ts';
import { parseFlowchartInNode } from '../input/mermaid-parser.ts';

describe('corrections in options', () => {
  it('are merged into one per shape', () => {
    const options = { as: ['a=master', 'b=worker*3', 'c=control-plane+etcd'], zone: ['a=z', 'd='] };
    expect(correctionsOf(options)).toEqual([
      { node: 'a', as: 'master', zone: 'z' },
      { node: 'b', as: 'worker', count: 3 },
      { node: 'c', as: 'control-plane+etcd' },
      { node: 'd', zone: '' },
    ]);
    expect(correctionsOf({})).toEqual([]);
  });

  it('are refused if they are invalid', () => {
    expect(() => correctionsOf({ as: ['a'] })).toThrow('--as a: use NODE=VALUE.');
    expect(() => correctionsOf({ as: ['a=router'] })).toThrow(
      '--as a=router: choose load-balancer',
    );
    expect(() => correctionsOf({ as: ['a=worker*900'] })).toThrow('*1 to *64');
  });

  it('must refer to existing shapes', async () => {
    const text = 'flowchart LR\n a[Alpha] --> b[Beta]';
    const corrections = correctionsOf({ as: ['a=lb', 'b=master'] });
    const found = await importMermaidFile(text, 'x.mmd', parseFlowchartInNode, corrections);
    const [only] = found as readonly [ImportCandidate];
    expect(
      only.result.ok && only.result.design.topology.components.map(({ kind }) => kind),
    ).toEqual(['load-balancer', 'control-plane']);
    refuseUnknownNodes(corrections, found);
    expect(() => refuseUnknownNodes(correctionsOf({ host: ['a=zzz'] }), found)).toThrow(
      'The diagram has no shape with ID zzz. Known: a, b.',
    );
  });
});
