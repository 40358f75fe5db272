import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { buildBundle } from '../../bundle/bundle.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { installerIds } from '../../design/model/schema/cluster.ts';
import { templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { unfilledValuesOf } from '../../design/site/open-values.ts';
import { chooseInstaller } from '../../testing/designs/distribution-designs.ts';
import { arbitrarySoundDesign } from '../../testing/generators/arbitrary-design.ts';
import {
  arbitraryServices,
  withPlacedServices,
} from '../../testing/generators/arbitrary-services.ts';
import { stackedDesign } from '../../testing/plans/planned.ts';
import { computeTolerance } from '../../verdict/analysis/compute-tolerance.ts';
import { checkDesign } from '../../verdict/diagnostics/run.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { planChange } from '../make-plan.ts';

const designs = fc.oneof(
  arbitrarySoundDesign,
  fc.constantFrom(...templates).map(({ build }) => build()),
);

function judgementOf(design: Topology): unknown {
  const index = indexTopology(design);
  const { diagnostics, conditional, unknown } = checkDesign(index);
  return {
    verdict: judge(index),
    counted: Object.values(computeTolerance(index).tolerates).map((each) => each?.elements),
    // A fix can differ, because it must respect the addresses and locations of all hosts.
    problems: [...diagnostics, ...conditional].map((problem) => ({
      ...problem,
      fix: undefined,
      fixable: undefined,
    })),
    unknown,
    toFill: unfilledValuesOf(index),
  };
}

const installedFilesOf = (design: Topology): unknown =>
  buildBundle(design, { language: 'en' }).files.filter(
    ({ path }) => path.startsWith('hosts/') || path === 'checks/settings.txt',
  );

/** What a plan says besides “No host needs a change”. */
function planOf(from: Topology, to: Topology): unknown {
  const { steps, notes, obstacles } = planChange(from, to);
  return { steps, notes, obstacles };
}

/** Nodes list every host that has an address in /etc/hosts, with or without a service. */
function withAddressedHostsOf(design: Topology, served: Topology): Topology {
  const added = served.hosts.slice(design.hosts.length).filter(({ addresses }) => addresses[0]);
  const hosts = [...design.hosts, ...added.map((host) => ({ ...host, services: [] }))];
  return added[0] ? { ...design, hosts, failureDomains: served.failureDomains } : design;
}

describe.each(installerIds)('with the installer %s, services other than DNS', (installer) => {
  const seed = 175 + installerIds.indexOf(installer);
  const pairs = fc.tuple(designs, arbitraryServices()).map(([drawn, services]) => {
    const design = chooseInstaller(installer, drawn);
    return [design, withPlacedServices(design, services)] as const;
  });

  it('and their hosts leave the verdict, the problems and the values to fill in unchanged', async () => {
    await fc.assert(
      fc.property(pairs, ([design, served]) => {
        expect(judgementOf(served)).toEqual(judgementOf(design));
      }),
      { numRuns: 5, seed },
    );
  });

  it('change no file of a host, and need no plan', async () => {
    await fc.assert(
      fc.property(pairs, ([design, served]) => {
        const plain = withAddressedHostsOf(design, served);
        expect(installedFilesOf(served)).toEqual(installedFilesOf(plain));
        const nothing = planOf(plain, plain);
        expect([planOf(plain, served), planOf(served, plain)]).toEqual([nothing, nothing]);
      }),
      { numRuns: installer === 'kubeadm' ? 5 : 2, seed },
    );
  });
});

describe('a host that only runs a service', () => {
  const design = stackedDesign(3);
  const withBastion = (address: string, name = 'bastion'): Topology => ({
    ...design,
    hosts: [
      ...design.hosts,
      { id: 'bastion', name, addresses: [address], interface: 'eth0', services: ['Bastion'] },
    ],
  });
  const rulesOf = (topology: Topology): string[] =>
    checkDesign(indexTopology(topology)).diagnostics.map(({ rule }) => rule);

  it('is still reported if it has the address of a master or of the VIP', () => {
    expect(rulesOf(withBastion('10.0.0.21'))).toContain('network/ip-duplicate');
    expect(rulesOf(withBastion('10.0.0.100'))).toContain('lb/vip-is-host-ip');
  });

  it('needs no name that suits a node', () => {
    expect(rulesOf(withBastion('10.0.0.77', 'Jump box'))).toEqual(rulesOf(design));
  });
});
