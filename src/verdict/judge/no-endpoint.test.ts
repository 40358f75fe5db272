import { expect, it } from 'vitest';
import { DesignDraft } from '../../design/commands/draft.ts';
import { switchLoadBalancing } from '../../design/commands/layers/front.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { installerOf } from '../../design/model/control-plane/installer.ts';
import { installerIds } from '../../design/model/schema/cluster.ts';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { scenarioTexts } from '../../testing/verdict/tell-scenario.ts';
import { topology } from '../../testing/topology-builder.ts';
import { judge } from './judge.ts';

it.each(installerIds.filter((installer) => installerOf({ installer }).proxy))(
  '%s without an endpoint has the verdict and the failures of the direct endpoint',
  (installer) => {
    const bare = () => topology().cluster({ installer }).zones(3).stacked(3).workers(3);
    const index = indexTopology(bare().build());
    const draft = new DesignDraft(index);
    switchLoadBalancing(draft, 'direct');
    const name = installerOf({ installer }).proxy?.name;
    draft.patch('endpoints', draft.index.topology.endpoints[0]!.id, { name });
    const direct = () => bare().with((design) => void Object.assign(design, draft.index.topology));
    expect([judge(index).colour, printedVerdict(index)]).toEqual([
      'green',
      printedVerdict(draft.index),
    ]);
    for (const failed of [['host-m1'], ['host-m2'], ['e2'], ['zone-a', 'zone-b']])
      expect(scenarioTexts(bare(), { failed })).toEqual(scenarioTexts(direct(), { failed }));
  },
);
