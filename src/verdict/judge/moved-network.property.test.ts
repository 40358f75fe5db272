import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { networksInUse, planNetworkMove } from '../../design/commands/elements/move-network.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { cidrContains } from '../../design/model/network/ip.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { arbitraryDesign } from '../../testing/generators/arbitrary-design.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { problemsOf } from '../diagnostics/run.ts';
import { judge } from './judge.ts';
import { withOnlyPlaceholders } from '../../testing/designs/placeholders.ts';

const outlineOf = (index: TopologyIndex) => {
  const { colour, state, fatal } = judge(index);
  return { colour, state, fatal, rules: problemsOf(index).map(({ rule }) => rule) };
};

// A template's examples count as entered, because moving an example network ends its premise.
const designs = fc.oneof(
  arbitraryDesign,
  fc.constantFrom(...templates).map((each) => withOnlyPlaceholders(each.build(), [])),
);

it('keeps the verdict and the problems when a network moves, and leaves no host behind', async () => {
  await fc.assert(
    fc.property(designs, fc.nat(), fc.boolean(), (design, at, isStated) => {
      const hostSubnets = isStated ? design.network.hostSubnets : [];
      const index = indexTopology({ ...design, network: { ...design.network, hostSubnets } });
      const networks = networksInUse(index);
      const from = networks[at % networks.length]?.cidr ?? '';
      fc.pre(from.endsWith('/24'));
      const { command } = planNetworkMove(index, from, '172.29.7.0/24');
      const after = indexTopology(runCommands(index.topology, command));
      expect(outlineOf(after)).toEqual(outlineOf(index));
      const addresses = after.topology.hosts.flatMap((host) => host.addresses);
      expect(addresses.filter((each) => cidrContains(from, each))).toEqual([]);
    }),
    { numRuns: Math.max(60, fc.readConfigureGlobal().numRuns ?? 0) },
  );
});
