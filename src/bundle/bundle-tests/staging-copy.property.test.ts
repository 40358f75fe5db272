import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { planReplaceWord } from '../../design/commands/series/replace-word.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { installerIds } from '../../design/model/schema/cluster.ts';
import { unwrapSchema } from '../../design/model/schema/unwrap-schema.ts';
import type { z } from '../../design/model/schema/z.ts';
import { topologySchema, type Topology } from '../../design/model/topology.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { designWithInstaller } from '../../testing/generators/arbitrary-installer.ts';
import { ordinaryDesign } from '../../testing/generators/ordinary-design.ts';
import { buildDesignBundle } from '../design-bundle.ts';

const word = /(?<![a-z\d+/])prd(?![a-z])|\/prd\b/i;
const smallDesign = ordinaryDesign.filter(({ hosts }) => hosts.length < 14);

const toStaging = (design: Topology): Topology =>
  runCommands(design, planReplaceWord(indexTopology(design), { from: 'prd', to: 'stg' }).command);

/** `design` with the word wherever a real production cluster may have it. */
function asProduction(design: Topology): Topology {
  const named = structuredClone(design);
  const { failureDomains, hosts, components, endpoints, etcdClusters } = named;
  for (const each of [...failureDomains, ...hosts, ...components, ...endpoints, ...etcdClusters])
    each.name = `prd-${each.name}`;
  for (const each of etcdClusters) each.backupTarget = 's3://etcd/prd';
  Object.assign(named.cluster, {
    clusterName: 'shop-prd',
    endpoint: 'k8s.prd.shop.lan',
    dnsDomain: 'prd.local',
    imageRegistry: 'registry.shop.lan/prd',
    httpProxy: 'http://proxy.prd.shop.lan:3128',
    noProxy: ['.prd.shop.lan'],
    sshUser: 'ops-prd',
    sshJumpHost: 'jump.prd.shop.lan',
    apiServerOptions: [{ name: 'oidc-client-id', value: 'k8s-prd' }],
    kubeadm: { ClusterConfiguration: { apiServer: { certSANs: ['api.prd.shop.lan'] } } },
  });
  const steps = [{ action: 'fail' as const, targets: [hosts[0]!.id] }];
  return {
    ...named,
    metadata: { name: 'Shop PRD (copy)', description: 'Prd, since May' },
    notes: [{ id: 'note', text: 'Ask the prd team', on: hosts[0]!.id }],
    scenarios: [{ id: 'drill', name: 'prd drill', steps }],
  };
}

function linesWithWord(design: Topology): string[] {
  return buildDesignBundle(design, 'en').files.flatMap(({ path, content }) =>
    [path, ...content.split('\n')].flatMap((line) => (word.test(line) ? `${path}: ${line}` : [])),
  );
}

it('exports no file of a staging copy that has the name of production', async () => {
  const installer = fc.constantFrom('kubeadm', 'kubeadm', ...installerIds);
  await fc.assert(
    fc.property(smallDesign, installer, (design, id) => {
      const production = asProduction(designWithInstaller(id, design));
      expect(linesWithWord(toStaging(production))).toEqual([]);
    }),
  );
});

it('finds that name in the exported files of production', async () => {
  const [design] = await fc.sample(smallDesign, { numRuns: 1 });
  expect(linesWithWord(asProduction(design!)).join('\n')).toContain('api.prd.shop.lan');
});

/** Adds the word to each text without a pattern that the schema allows, also in absent fields. */
function withWordEverywhere(value: unknown, schema: z.core.$ZodType): unknown {
  const known = unwrapSchema(schema, Object(value));
  if (known?.type === 'string') {
    const hasPattern = known.checks?.some(({ _zod }) => _zod.def.check === 'string_format');
    return hasPattern ? value : `${String(value ?? 'a')} prd`;
  }
  if (known?.type === 'array') {
    const items = Array.isArray(value) && value.length > 0 ? value : [undefined];
    return items.flatMap((item) => withWordEverywhere(item, known.element) ?? []);
  }
  if (known?.type !== 'object') return value;
  const given: Record<string, unknown> = { ...(value as object) };
  for (const [key, field] of Object.entries(known.shape))
    given[key] = withWordEverywhere(given[key], field);
  return given;
}

it('replaces the word in every text field of the schema that is not an ID or a fixed term', async () => {
  const kept = new Set<string>();
  await fc.assert(
    fc.property(smallDesign, (design) => {
      const index = indexTopology(design);
      const topology = withWordEverywhere(design, topologySchema) as Topology;
      const { command } = planReplaceWord({ ...index, topology }, { from: 'prd', to: 'stg' });
      JSON.stringify(command.type === 'restore-version' && command.topology, (key, value) => {
        if ([value].flat().some((each) => typeof each === 'string' && word.test(each)))
          kept.add(key);
        return value;
      });
    }),
  );
  expect([...kept].filter((key) => !/^\d+$/.test(key)).toSorted()).toEqual([
    'covers',
    'datastore',
    'fact',
    'kind',
    'possiblePassword',
    'rule',
    'targets',
  ]);
});
