import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { svgMarkup } from '../../format/svg-element.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { topology } from '../../testing/topology-builder.ts';
import { explainScenario } from '../../verdict/analysis/scenario/explain-scenario.ts';
import { drawPictureWithBoxes } from './draw-picture.ts';
import { peerLinesOf } from './peer-lines.ts';
import { scenarioPictureOptions } from './scenario-picture-options.ts';

const zones = ['zone-a', 'zone-b', 'zone-c', 'zone-d'];

/** Three or four zones with a VIP in the first two, and a cut link between any two of them. */
const cases = fc
  .tuple(fc.constantFrom(3, 4), fc.constantFrom(3, 5, 7), fc.boolean())
  .chain(([count, members, isStacked]) => {
    const design = topology().zones(count).loadBalancers(2).vip('10.0.0.100').oneSegment();
    if (isStacked) design.stacked(members);
    else design.controlPlanes(3).externalEtcd(members);
    const ends = fc.shuffledSubarray(zones.slice(0, count), { minLength: 2, maxLength: 2 });
    return fc.tuple(fc.constant(design.build()), ends);
  });

it('shows the cut link, and joins the working etcd members without crossing it', async () => {
  const [bypassed, heldTwice] = [countCases(), countCases()];
  const property = fc.property(cases, ([design, ends]) => {
    const index = indexTopology(design);
    const scenario = { failed: [], cuts: [ends] };
    const shown = scenarioPictureOptions(index, {
      scenario,
      report: explainScenario(index, scenario),
    });
    const { table, siteLinks, picture } = drawPictureWithBoxes(index, {
      language: 'en',
      theme: 'light',
      ...shown,
    });
    const cut = siteLinks.filter(({ kind }) => kind === 'cut');
    expect(cut.map((link) => link.ends.map(({ column }) => column.id))).toEqual([ends.toSorted()]);

    const lines = table.rows.flatMap((row) => peerLinesOf(row, table.isCut));
    const joins = lines.flatMap((line) => line.joins);
    for (const pair of joins) {
      const [from = '', to = ''] = pair.map(({ card }) => card.column?.id);
      const spanned = table.columns.filter(
        ({ id, place }) =>
          id >= from &&
          id <= to &&
          index.etcdMembers.some(({ host }) => index.hosts.get(host)?.failureDomain === place?.id),
      );
      const crosses =
        ends.some((end) => end === from || end === to) &&
        ends.every((end) => spanned.some(({ id }) => id === end));
      expect(crosses).toBe(false);
    }
    const working = index.etcdMembers.filter(({ id }) => !shown.scene?.shapes.get(id)?.fate);
    const bypasses = lines.flatMap((line) => line.bypasses);
    if (bypasses.length > 0) bypassed([design, ends]);
    expect(joins.length + bypasses.length).toBe(Math.max(0, working.length - 1));

    const text = svgMarkup(picture);
    const isLeaderless = index.etcdMembers.some(
      ({ id }) => shown.scene?.shapes.get(id)?.why === 'leader',
    );
    expect(text.includes('cannot reach the etcd leader')).toBe(isLeaderless);
    const isBetweenHolders = ends.toSorted().join() === 'zone-a,zone-b';
    if (isBetweenHolders) heldTwice([design, ends]);
    expect(text.includes('held on both sides')).toBe(isBetweenHolders);
    expect(text).not.toContain('moved to');
  });
  await fc.assert(property, { numRuns: 60 });
});
