import { strToU8 } from 'fflate';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { writeDrawio } from '../../picture/files/drawn/drawio.ts';
import { preparePictureExport } from '../../picture/files/drawn/prepare-picture-export.ts';
import {
  withoutServices,
  withServiceEntries,
  withServiceHosts,
} from '../../testing/designs/with-services.ts';
import { hostileDesign, quickPainter } from '../../testing/outputs/doc-job.ts';
import { readPictureFile } from '../open/picture-file.ts';
import { importDrawio } from './drawio-file.ts';

const drawioXmlOf = (design: Topology): string =>
  writeDrawio(
    preparePictureExport(
      indexTopology(design),
      { language: 'en', theme: 'light', carry: true },
      quickPainter,
    ),
  );

function isEdited(xml: string): boolean {
  const [read] = readPictureFile(strToU8(xml), 'a.drawio');
  if (read?.ok !== true) throw new Error('not read');
  return read.topology.checks.leftOut?.[0]?.kind === 'edits';
}

const all = templates.map(({ id, build }) => [id, build()] as const);
const pair = drawioXmlOf(all.find(([id]) => id === 'stacked-3-zones')![1]);

it.each([...all, ['odd names', hostileDesign] as const])('%s is not edited', (_, design) => {
  expect(isEdited(drawioXmlOf(design))).toBe(false);
});

it.each(all)('the shapes of %s have its components, without the legend', (_, design) => {
  const count = ({ components }: Topology) =>
    ['control-plane', 'etcd', 'load-balancer'].map(
      (kind) => components.filter((each) => each.kind === kind).length,
    );
  expect(count(importDrawio(drawioXmlOf(design), 'a.drawio')[0]!.result.design!.topology)).toEqual(
    count(design),
  );
});

it.each([
  ['a new name', /master-2/, 'cp-2', true],
  ['a new shape', /<\/root>/, '<mxCell id="Xy-1" value="m4" vertex="1" parent="1"/>$&', true],
  ['a line with another end', /target="\d+"/, 'target="2"', true],
  ['a host in another zone', /parent="3"/, 'parent="2"', true],
  ['other places', / x="\d+/g, ' x="5', false],
  ['other markup', /&lt;b&gt;/g, '&lt;b style=&quot;&quot;&gt;', false],
])('%s is an edit, or is not', (_, from, to, expected) => {
  expect(pair).toMatch(from);
  expect(isEdited(pair.replace(from, to))).toBe(expected);
});

it('reads no service as a role, an endpoint or a host, and says that it skips them', () => {
  const plain = withServiceHosts(withoutServices, [[], []]);
  const names = ['DNS', 'HAProxy', 'etcd backup', 'master data'];
  const design = withServiceEntries(
    { ...plain, hosts: plain.hosts.map((host, at) => ({ ...host, services: [names[at % 4]!] })) },
    [{ name: 'Load balancer', addresses: ['10.0.0.77'] }, { name: 'VIP' }],
  );
  const xml = drawioXmlOf(design);
  expect([xml.includes('10.0.0.77'), isEdited(xml)]).toEqual([true, false]);
  const [read, expected] = [xml, drawioXmlOf(plain)].map(
    (each) => importDrawio(each, 'a.drawio')[0]!.result.design!,
  );
  expect(read!.topology).toEqual(expected!.topology);
  expect(read!.notes[0]!.text.en).toMatch(/^The services in this diagram were not imported/);
});
