/** The mark of a placeholder follows its value through comparisons and merges. */
import { expect, it } from 'vitest';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { renderMessage } from '../model/message.ts';
import { withConfirmed } from '../model/provenance/placeholders.ts';
import { templateById } from '../model/templates/registry.ts';
import type { Topology } from '../model/topology.ts';
import { mergeDesigns } from '../working-copy/merge-designs.ts';
import { describeDiff } from './describe-diff.ts';
import { diffTopologies } from './diff-topologies.ts';
import { listChanges } from './list-changes.ts';
import { cherryPickChange } from './take-changes.ts';

const template = templateById('stacked-3-zones')!.build();
const typed = (design: Topology, patch: Record<string, unknown>, id = 'host-lb-1'): Topology =>
  runCommands(design, { type: 'update-element', collection: 'hosts', id, patch });
const openIn = (design: Topology | undefined, id = 'host-lb-1') =>
  design?.hosts.find((host) => host.id === id)?.placeholders;
const detailsOf = (after: Topology): string[] =>
  describeDiff(diffTopologies(template, after), template, after).flatMap(({ details }) =>
    details.map((each) => renderMessage(each, 'en')),
  );

it('shows a kept value in a diff, because the files change, but not as a change to revert', () => {
  const kept = typed(template, { interface: 'eth0' });
  expect(detailsOf(kept)).toEqual(['Placeholders: eth0 → none']);
  expect(listChanges(template, kept)).toEqual([]);
});

it('shows a kept subnet like any other kept value', () => {
  const hostSubnets = template.network.hostSubnets.map((each) => withConfirmed(each, [each.cidr]));
  const kept = { ...template, network: { ...template.network, hostSubnets } };
  expect(detailsOf(kept)).toEqual(['Placeholders: 10.0.0.0/24 → none']);
});

it('brings a placeholder back with its value, and leaves what was kept since', () => {
  const edited = typed(typed(template, { addresses: ['10.4.0.11'] }), { name: 'lb-1' });
  const { key } = listChanges(edited, template)[0]!;
  const other = typed(edited, { name: 'edge' }, 'host-lb-2');
  expect(openIn(cherryPickChange(other, template, key).topology)).toEqual(['10.0.0.11', 'eth0']);
});

it('merges edits that confirm different values of one host', () => {
  const [mine, theirs] = [
    typed(template, { name: 'edge' }),
    typed(template, { interface: 'eth0' }),
  ];
  const merged = mergeDesigns(template, mine, theirs);
  expect([openIn(merged), openIn(merged, 'host-lb-2')]).toEqual([
    ['10.0.0.11'],
    ['lb-2', '10.0.0.12', 'eth0'],
  ]);
});
