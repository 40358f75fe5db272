import { expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { inLanguage } from '../../../design/model/message.ts';
import { templateById } from '../../../design/model/templates/registry.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { captionOf } from './caption.ts';
import { markPlaceholders } from '../../../testing/designs/placeholders.ts';
import { requiredLanguageCases } from '../../../testing/texts/may-lack-chinese.ts';

const template = (id: string): Topology => templateById(id)!.build();
const caption = (design: Topology) => captionOf(indexTopology(design), { language: 'en' });

it.each([
  ['stacked-3-zones', 'Three masters in three zones'],
  ['external-5-5-3-zones', 'Five masters with external etcd in three zones'],
  ['stacked', 'Three masters'],
  ['single-master', 'One master'],
])('gives the template %s a title for people', (id, heading) => {
  expect(caption(template(id)).heading).toBe(heading);
});

it.each(requiredLanguageCases('en', 'zh'))(
  'opens a template of the start page under its title (%s)',
  (language) => {
    const titlesOf = (id: string): [onTile: string, opened: string] => [
      inLanguage(templateById(id)!.title, language),
      captionOf(indexTopology(template(id)), { language }).heading,
    ];
    for (const [onTile, opened] of ['stacked-3-zones', 'external-5-5-3-zones'].map(titlesOf))
      expect(onTile).toBe(opened);
    // This tile adds the cloud, to differ from the first one.
    const [onTile, opened] = titlesOf('cloud-3-zones');
    expect(onTile).toContain(opened);
  },
);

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
