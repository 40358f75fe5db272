import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import type { Topology } from '../../model/topology.ts';
import { planAddSimilarHost, planGrowLayer } from './count-layer.ts';

const withWorkersInTwoZones = (count: number): Topology =>
  topology()
    .zones(3)
    .stacked(3)
    .workers(count, { in: ['zone-a', 'zone-b'] })
    .build();

function withOneMoreWorker(design: Topology): Topology {
  const index = indexTopology(design);
  return runCommands(
    design,
    planGrowLayer(
      index,
      index.workers.map(({ id }) => id),
    )!,
  );
}

const lastZones = ({ hosts }: Topology, count = 1) =>
  hosts.slice(-count).map(({ failureDomain }) => failureDomain);

it('keeps new workers out of a zone that was left without any', () => {
  const grown = withOneMoreWorker(withOneMoreWorker(withWorkersInTwoZones(4)));
  expect(lastZones(grown, 2)).toEqual(['zone-a', 'zone-b']);
});

it('spreads the first workers over all zones', () => {
  expect(lastZones(withOneMoreWorker(withWorkersInTwoZones(2)))).toEqual(['zone-c']);
});

it('adds another worker in the zone of the chosen one', () => {
  const design = withWorkersInTwoZones(2);
  const index = indexTopology(design);
  expect(lastZones(runCommands(design, planAddSimilarHost(index, index.workers[1]!)!))).toEqual([
    'zone-b',
  ]);
});
