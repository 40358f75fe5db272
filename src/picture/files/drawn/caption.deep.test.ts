import { describe, expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { inLanguage } from '../../../design/model/message.ts';
import { templateById, templates } from '../../../design/model/templates/registry.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { parseTopology } from '../../../design/model/parsing/parse-topology.ts';
import { withDesignName } from '../../../design/model/with-design-name.ts';
import { designTitle } from '../../design-title.ts';
import { captionOf } from './caption.ts';
import { markPlaceholders } from '../../../testing/designs/placeholders.ts';
import { requiredLanguageCases } from '../../../testing/texts/may-lack-chinese.ts';

const template = (id: string): Topology => templateById(id)!.build();
const caption = (design: Topology) => captionOf(indexTopology(design), { language: 'en' });

describe.each(requiredLanguageCases('en', 'zh'))('in %s', (language) => {
  it.each(templates)('opens the template $id under its title', ({ title, build }) => {
    const shown = inLanguage(title, language);
    const stored = parseTopology(JSON.parse(JSON.stringify(build())));
    if (!stored.ok) throw new Error('The template does not open.');
    const design = stored.topology;
    const names = [design.metadata.name, title.en, inLanguage(title, 'zh')];
    for (const name of names)
      expect(designTitle(indexTopology(withDesignName(design, name)), language)).toBe(shown);
  });
});

it('keeps the title of a template when its names, addresses or workers change', () => {
  const design = template('cloud-3-zones');
  for (const each of [...design.hosts, ...design.failureDomains]) each.name = `prd-${each.name}`;
  design.hosts[0]!.addresses = ['10.0.1.99'];
  design.components = design.components.filter(({ kind }) => kind !== 'worker');
  expect(caption(design).heading).toBe('Three masters in three zones on AWS');
});

it.each<[string, (design: Topology) => unknown, string]>([
  ['cloud-3-zones', ({ cluster }) => (cluster.environment = 'azure'), ' in three zones'],
  ['cloud-3-zones', (design) => (design.endpoints = []), ' in three zones'],
  [
    'bad-load-balancers-one-zone',
    ({ hosts }) => (hosts.find(({ name }) => name === 'lb-2')!.failureDomain = 'zone-b'),
    ' in three zones',
  ],
  ['load-balanced-masters', (design) => (design.links = []), ''],
])('drops the title of %s when it is no longer true (%#)', (id, change, place) => {
  const design = template(id);
  change(design);
  expect(caption(design).heading).toBe(`Three masters${place}`);
});

it('names the witness as the choice of etcd does, also if a master is in its zone', () => {
  const design = template('two-sites-witness');
  design.hosts.find(({ name }) => name === 'master-4')!.failureDomain = 'zone-c';
  expect(caption(design).heading).toBe('Four masters in three zones, with a witness');
});

it('keeps a name of the user, and describes a changed template as it is now', () => {
  expect(caption(topology('Payments').stacked(3).build()).heading).toBe('Payments');
  expect(caption(topology('stacked-3-zones').stacked(5).build()).heading).toBe('Five masters');
});

it.each([
  ['rack', 'Three masters in three racks'],
  ['hypervisor', 'Three masters on three hypervisors'],
] as const)('names the locations of the kind %s in the title', (kind, heading) => {
  const design = template('stacked-3-zones');
  const failureDomains = design.failureDomains.map(({ id, name }) => ({ id, name, kind }));
  expect(caption({ ...design, failureDomains }).heading).toBe(heading);
});

it('gives the verdict the colour of the judge', () => {
  expect(caption(template('stacked-5-2-2-1')).verdictColour).toBe('green');
  expect(caption(template('bad-two-zones-2-1')).verdictColour).toBe('red');
});

it('says “on premises” only where a VIP makes the verdict rest on it', () => {
  const masters = () => topology().cluster({ environment: 'on-premises' }).stacked(3);
  expect(caption(masters().kubeVip('10.0.0.100').build()).subtitle).toContain('on premises');
  expect(caption(masters().externalLoadBalancer().build()).subtitle).not.toContain('on premises');
});

it('names the one master that outside clients know', () => {
  const design = topology().stacked(3).workers(1).nodeProxy().build();
  expect(caption(design).subtitle).toContain('external clients use master-1');
  expect(caption(design).verdict).toContain('nodes fail over');
});

it('promises nothing that depends on an open question', () => {
  const design = template('stacked-3-zones');
  design.network.hostSubnets = [];
  markPlaceholders(design, []);
  design.hosts.find(({ name }) => name === 'lb-2')!.addresses = ['10.0.7.12'];
  expect(caption(design).verdict).toMatch(/, if lb-1 and lb-2 are on the same subnet\./);
  expect(caption(design).verdictColour).toBe('amber');
});

it('draws a part of a cluster without a verdict', () => {
  const { verdict, scene } = caption(template('load-balanced-masters'));
  expect(verdict).toBe('');
  expect(scene).toBeUndefined();
});

it('says why no request works, and marks what is unusable', () => {
  const design = { ...template('external-5-5-3-zones'), links: [] };
  const { verdict, scene } = caption(design);
  expect(verdict).toContain('The API is unavailable');
  const master = design.components.find(({ kind }) => kind === 'control-plane');
  expect(scene?.shapes.get(master?.id ?? '')?.fate).toBe('unusable');
});
