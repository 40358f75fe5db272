import { describe, expect, it } from 'vitest';
import type { ImportCandidate } from '../../import/import-candidate.ts';
import { importMermaidFile } from '../../import/mermaid/mermaid-file.ts';
import { parseImportCorrections, refuseUnknownShapes } from './import-corrections.ts';

describe('corrections in options', () => {
  it('are merged into one per shape', () => {
    const options = { as: ['a=master', 'b=worker*3', 'c=control-plane+etcd'], zone: ['a=z', 'd='] };
    expect(parseImportCorrections(options)).toEqual([
      { node: 'a', as: 'master', zone: 'z' },
      { node: 'b', as: 'worker', count: 3 },
      { node: 'c', as: 'control-plane+etcd' },
      { node: 'd', zone: '' },
    ]);
    expect(parseImportCorrections({})).toEqual([]);
  });

  it('are refused if they are invalid', () => {
    expect(() => parseImportCorrections({ as: ['a'] })).toThrow('--as a: use NODE=VALUE.');
    expect(() => parseImportCorrections({ as: ['a=router'] })).toThrow(
      '--as a=router: choose load-balancer',
    );
    expect(() => parseImportCorrections({ as: ['a=worker*900'] })).toThrow('*1 to *64');
  });

  it('must refer to existing shapes', async () => {
    const text = 'flowchart LR\n a[Alpha] --> b[Beta]';
    const corrections = parseImportCorrections({ as: ['a=lb', 'b=master'] });
    const found = await importMermaidFile(text, 'x.mmd', corrections);
    const [only] = found as readonly [ImportCandidate];
    expect(
      only.result.ok && only.result.design.topology.components.map(({ kind }) => kind),
    ).toEqual(['load-balancer', 'control-plane']);
    refuseUnknownShapes(corrections, found);
    expect(() => refuseUnknownShapes(parseImportCorrections({ host: ['a=zzz'] }), found)).toThrow(
      'The diagram has no shape with ID zzz. Valid IDs: a, b.',
    );
  });
});
