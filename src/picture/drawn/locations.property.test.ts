import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { blankTopology } from '../../design/model/blank-topology.ts';
import { applyHostRows } from '../../testing/edits/pasted-rows.ts';
import { pictureBoundingBoxes } from '../../testing/outputs/picture-shapes.ts';
import { captionOf } from '../files/drawn/caption.ts';
import { drawViewWithPanelOptions } from '../mermaid/short-view.ts';
import { drawPicture } from './draw-picture.ts';

const designOf = (places: string, ...rows: string[][]): TopologyIndex =>
  indexTopology(applyHostRows(blankTopology(), [`name,role,${places}`, ...rows.flat()].join('\n')));
const times = (length: number, row: (n: number) => string): string[] =>
  Array.from({ length }, (_, at) => row(at + 1));
const textsOf = (index: TopologyIndex): string[] =>
  pictureBoundingBoxes(drawPicture(index, { language: 'en', theme: 'light' })).texts.map(
    ({ text }) => text,
  );

it('never folds the control plane across locations', async () => {
  const kinds = fc.constantFrom('zone', 'rack', 'hypervisor');
  const roles = fc.constantFrom('master', 'etcd', 'lb');
  await fc.assert(
    fc.property(kinds, roles, fc.integer({ min: 3, max: 9 }), (kind, role, count) => {
      const hosts = times(count, (n) => `h${n},${role},p${n}`);
      const texts = textsOf(
        designOf(
          kind,
          hosts,
          times(12, (n) => `w${n},worker,p${n}`),
        ),
      );
      expect(texts).toEqual(expect.arrayContaining(times(count, (n) => `h${n}`)));
      expect(texts.join('|')).not.toMatch(/\d (?:masters|etcd members|load balancers)/);
    }),
    { numRuns: 20 },
  );
});

it('counts the zone of a witness in the title', () => {
  const index = designOf(
    'zone',
    times(3, (n) => `e${n},etcd,z${n}`),
    times(2, (n) => `m${n},master,z${n}`),
  );
  expect(captionOf(index, { language: 'en' }, null).heading).toBe(
    'Two masters in two zones, external etcd in three zones',
  );
});

it('names the pools of a stack, and sets its hypervisor apart from them', () => {
  const pools = ['app', 'gpu'].map((pool) => times(9, (n) => `${pool}-${n},worker,HQ,A1,kvm1`));
  const index = designOf(
    'zone,rack,hypervisor',
    ['m1,master,HQ,A2,kvm2', 'm2,master,DR,B1,kvm3'],
    ...pools,
  );
  expect(textsOf(index)).toEqual(
    expect.arrayContaining(['app-1 … app-9', 'gpu-1 … gpu-9', 'on kvm1']),
  );
});

it('links all workers to the endpoint in Mermaid with one arrow', () => {
  const workers = times(24, (n) => `w${n},worker,r${n % 12}`);
  const index = designOf('rack', ['m1,master,r1', 'api,kube-vip,'], workers);
  const { text } = drawViewWithPanelOptions(index, 'cluster', {
    language: 'en',
    components: false,
  });
  expect(text.match(/\S*workers\S* -->.*/g)).toEqual(['layer-workers --> api']);
});
