import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { cloudProviders, type Cloud } from '../../design/model/network/providers.ts';
import { cloudThreeZones } from '../../design/model/templates/cloud-3-zones.ts';
import type { Topology } from '../../design/model/topology.ts';
import { withOneRegion } from '../../testing/designs/one-region.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { runDiagnostics } from '../diagnostics/run.ts';
import { judge } from './judge.ts';
import { markPlaceholders } from '../../testing/designs/placeholders.ts';

/** Three zones of one region, and one of another. */
const zoneNames = {
  aws: ['eu-west-1a', 'eu-west-1b', 'eu-west-1c', 'eu-central-1a'],
  gcp: ['europe-west1-b', 'europe-west1-c', 'europe-west1-d', 'europe-west4-a'],
  azure: ['westeurope-1', 'westeurope-2', 'westeurope-3', 'northeurope-1'],
  alibaba: ['cn-hangzhou-h', 'cn-hangzhou-i', 'cn-hangzhou-j', 'cn-beijing-k'],
  tencent: ['ap-guangzhou-3', 'ap-guangzhou-4', 'ap-guangzhou-6', 'eu-frankfurt-1'],
} as const;
const namedCloud = fc.constantFrom(...(Object.keys(zoneNames) as (keyof typeof zoneNames)[]));

const zonesOf = ({ failureDomains }: Topology) =>
  failureDomains.filter(({ kind }) => kind === 'zone');

/** The cloud template in `environment`, with all its values confirmed. */
function designIn(environment: Cloud, running: boolean): Topology {
  const patch = { environment };
  const design = structuredClone(
    runCommands(withOneRegion(cloudThreeZones.build()), {
      type: 'update-settings',
      part: 'cluster',
      patch,
    }),
  );
  markPlaceholders(design, []);
  design.checks.running = running;
  Object.assign(design.endpoints[0]!, { zones: zonesOf(design).map(({ id }) => id) });
  return design;
}

const colourOf = (design: Topology) => judge(indexTopology(design)).colour;

it('is green only if the names or labels of all zones are those of one region', async () => {
  const field = fc.constantFrom('name', 'nodeLabel');
  await fc.assert(
    fc.property(namedCloud, fc.boolean(), field, fc.nat(3), (cloud, running, key, foreign) => {
      const design = designIn(cloud, running);
      for (const [at, zone] of zonesOf(design).entries())
        zone[key] = zoneNames[cloud][at === foreign ? 3 : at]!;
      expect(colourOf(design)).toBe(foreign < 3 ? 'amber' : 'green');
    }),
  );
});

it('is green only if all zones are drawn in one region', async () => {
  const cloud = fc.constantFrom(...cloudProviders);
  await fc.assert(
    fc.property(cloud, fc.boolean(), fc.nat(3), (environment, running, foreign) => {
      const design = designIn(environment, running);
      for (const zone of zonesOf(design).slice(foreign, foreign + 1)) {
        zone.parent = 'far';
        design.failureDomains.push({ id: 'far', kind: 'region', name: 'far' });
      }
      const problems = runDiagnostics(indexTopology(design));
      const warnings = problems.filter(
        ({ rule, severity }) => rule === 'lb/cloud-limits' && severity === 'warning',
      );
      expect(warnings).toHaveLength(foreign < 3 ? 1 : 0);
      expect(colourOf(design) === 'green').toBe(foreign === 3);
    }),
  );
});

it('is amber exactly for the addresses that a user typed and the cloud reserves', async () => {
  const reserved = {
    aws: [1, 2, 3],
    gcp: [1, 254],
    azure: [1, 2, 3],
    alibaba: [253, 254],
    tencent: [1],
  };
  const octet = fc.constantFrom(1, 2, 3, 4, 252, 253, 254);
  await fc.assert(
    fc.property(namedCloud, octet, fc.boolean(), (cloud, last, isSuggested) => {
      const design = designIn(cloud, false);
      design.hosts[0]!.addresses = [`10.0.1.${last}`];
      markPlaceholders(design, isSuggested ? [`10.0.1.${last}`] : []);
      const isRefused = !isSuggested && reserved[cloud].includes(last);
      expect(colourOf(design)).toBe(isRefused ? 'amber' : 'green');
    }),
  );
});
