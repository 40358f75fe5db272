import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { topology } from '../../testing/topology-builder.ts';
import { templateById } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { lossAcceptanceOf } from '../../advice/accept-loss.ts';
import { captionOf } from '../files/drawn/caption.ts';
import { drawViewWithPanelOptions } from './short-view.ts';
import { verdictInTitle, withoutVerdict } from './title.ts';

it('keeps the heading of an edited text, but not its verdict', () => {
  const { text } = drawViewWithPanelOptions(
    indexTopology(topology().stacked(3).build()),
    'cluster',
    {
      language: 'en',
      components: false,
      caption: { heading: 'prod', verdict: 'Survives the loss of any one host.' },
    },
  );
  expect(text.match(/Survives/g)).toHaveLength(1);
  expect(withoutVerdict(text)).not.toContain('Survives');
  expect(withoutVerdict(text)).toContain('title: "prod · Cluster"');
});

it('says in the caption what the verdict needs from the network, and names the view', () => {
  const index = indexTopology(templateById('stacked-3-zones')!.build());
  const caption = captionOf(index, { language: 'en' });
  const textOf = (components: boolean) =>
    drawViewWithPanelOptions(index, 'cluster', { language: 'en', components, caption }).text;
  expect(textOf(false)).toMatch(/^quorate-verdict\[.*Needs one(?: |<br\/>)VLAN/m);
  expect(textOf(false)).not.toMatch(/region-1|etcd-1/);
  expect(textOf(false).length).toBeLessThan(2_000);
  expect(textOf(true)).toMatch(/^title: .* · Components"$[^]*needs 2 of 3/m);
});

it('does not draw an accepted loss green', () => {
  const drawnVerdict = (design: Topology) => {
    const index = indexTopology(design);
    const caption = captionOf(index, { language: 'en' });
    const options = { language: 'en', components: false, caption } as const;
    return verdictInTitle(drawViewWithPanelOptions(index, 'cluster', options).text);
  };
  const fatal = templateById('bad-two-zones-2-1')!.build();
  const accepted = runCommands(fatal, ...lossAcceptanceOf(indexTopology(fatal))!.commands);
  expect(drawnVerdict(accepted)).toBe('other');
  expect(drawnVerdict(templateById('stacked-3-zones')!.build())).toBe('green');
});

it('names hosts in the caption as their shapes do', () => {
  const design = topology().stacked(2).kubeVip('10.0.0.100').build();
  for (const host of design.hosts) host.name += '.corp.example';
  const verdict = 'Fails if master-1.corp.example is lost. Needs api.corp.example.';
  const options = { language: 'en', components: false, caption: { heading: '', verdict } } as const;
  const { text } = drawViewWithPanelOptions(indexTopology(design), 'cluster', options);
  expect(text.match(/Fails if master-1 is lost/g)).toHaveLength(1);
  expect(text).toContain('api.corp.example');
});
