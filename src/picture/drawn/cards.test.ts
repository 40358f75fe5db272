import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { designFromPastedHosts } from '../../testing/edits/pasted-rows.ts';
import { pictureBoundingBoxes } from '../../testing/outputs/picture-shapes.ts';
import { topology } from '../../testing/topology-builder.ts';
import { drawPicture } from './draw-picture.ts';
import { networkValuesOf, withOnlyPlaceholders } from '../../testing/designs/placeholders.ts';

const textsOf = (design: Topology): string[] =>
  pictureBoundingBoxes(
    drawPicture(indexTopology(design), { language: 'en', theme: 'light' }),
  ).texts.map(({ text }) => text);

it('prints every real address, and no example', () => {
  const built = topology().stacked(3).loadBalancers(1).vip('10.0.0.100').build();
  const design = { ...built, cluster: { ...built.cluster, endpoint: '' } };
  const all = [...networkValuesOf(design)].filter((each) => /^[\d.]+$/.test(each));
  expect(all).toHaveLength(5);
  for (let choice = 0; choice < 2 ** all.length; choice++) {
    const real = all.filter((_, at) => (choice >> at) % 2 === 1);
    const examples = all.filter((each) => !real.includes(each));
    const texts = new Set(
      textsOf(withOnlyPlaceholders(design, examples)).map((each) => each.split(':')[0]),
    );
    expect(all.filter((each) => texts.has(each))).toEqual(real);
  }
});

it('counts the racks of a stack that have no frames', () => {
  const rows = Array.from(
    { length: 18 },
    (_, at) => `h${at},A,R${at},${at < 3 ? 'master' : 'worker'}`,
  );
  const design = designFromPastedHosts(['name,zone,rack,role', ...rows].join('\n'));
  expect(textsOf(design)).toContain('15 racks');
});

it('says once what etcd needs if its members are in two rows', () => {
  const design = designFromPastedHosts('name,role\na,master+etcd\nb,master+etcd\nc,etcd');
  expect(textsOf(design).filter((each) => each === 'needs 2 of 3')).toHaveLength(1);
});

it('names the software of load balancers on the masters in their cards, not in the margin', () => {
  const design = topology().stacked(3).loadBalancersOnMasters().vip('10.0.0.100').build();
  expect(textsOf(design).filter((each) => each.includes('HAProxy'))).toEqual(
    [1, 2, 3].map((n) => `lb-${n} · HAProxy`),
  );
});
