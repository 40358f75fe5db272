import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { explainScenario } from '../../../verdict/analysis/scenario/explain-scenario.ts';
import { endpointTargetOf } from '../../graph/endpoint-target.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { isCloud } from '../../model/network/environment.ts';
import { ipFamily } from '../../model/network/ip.ts';
import { parseTopology } from '../../model/parsing/parse-topology.ts';
import { templates } from '../../model/templates/registry.ts';
import { endpointKinds, emptyTopology, type Topology } from '../../model/topology.ts';
import { applyCommand } from '../apply.ts';
import type { Command } from '../command.ts';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { switchEndpoint } from './switch-endpoint.ts';
import { isPlaceholderIn, networkValuesOf } from '../../../testing/designs/placeholders.ts';

function applyOrThrow(design: Topology, command: Command | undefined): Topology {
  const result = command && applyCommand(design, command);
  if (result?.ok !== true) throw new Error(`refused: ${JSON.stringify(result)}`);
  return result.topology;
}

function drawDesign(masters: number, balancers: number): Topology {
  const drop = (kind: 'control-plane' | 'load-balancer', count: number): Command[] =>
    Array.from({ length: count }, () => ({ type: 'add-component', kind, target: {} }));
  const drawn = [
    ...drop('load-balancer', balancers),
    ...drop('control-plane', masters),
    { type: 'add-endpoint', kind: balancers > 0 ? 'vip' : 'kube-vip' } as const,
  ].reduce(applyOrThrow, emptyTopology('sketch'));
  return indexTopology(drawn)
    .controlPlanes.map(({ host }): Command => ({
      type: 'add-component',
      kind: 'etcd',
      target: { host },
    }))
    .reduce(applyOrThrow, drawn);
}

const designs = fc.oneof(
  fc
    .tuple(fc.integer({ min: 0, max: 3 }), fc.integer({ min: 0, max: 3 }))
    .map((n) => drawDesign(...n)),
  fc.constantFrom(
    ...templates
      .map((each) => each.build())
      .filter(({ endpoints, cluster }) => endpoints.length === 1 && !isCloud(cluster.environment)),
  ),
);

it('leads from any kind to any kind: the API works, and no address is made up unmarked', async () => {
  const reached = countCases();
  await fc.assert(
    fc.property(
      designs,
      fc.array(fc.constantFrom(...endpointKinds), { minLength: 1, maxLength: 5 }),
      (start, kinds) => {
        let design = start;
        for (const kind of kinds) {
          const [old] = design.endpoints;
          if (old?.kind === kind) continue;
          design = applyOrThrow(design, switchEndpoint(indexTopology(design), old?.id ?? '', kind));
          const index = indexTopology(design);
          expect(design.endpoints.map((each) => each.kind)).toEqual([kind]);
          expect(endpointTargetOf(index)).toBe(design.endpoints[0]);
          expect(parseTopology(design).ok).toBe(true);
          const stated = [...networkValuesOf(design)].filter(
            (each) => ipFamily(each) !== undefined && !isPlaceholderIn(design, each),
          );
          expect(
            stated.filter(
              (each) => !networkValuesOf(start).has(each) || isPlaceholderIn(start, each),
            ),
          ).toEqual([]);
          if (index.controlPlanes.length === 0) continue;
          reached(kinds);
          expect(explainScenario(index, { failed: [] }).api).toBe('available');
        }
      },
    ),
  );
});
