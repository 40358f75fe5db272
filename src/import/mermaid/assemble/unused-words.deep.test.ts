import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { renderMessage } from '../../../design/model/message.ts';
import { skippedInputLines } from '../../../design/model/provenance/left-out.ts';
import { openText } from '../../../testing/imports/opened-text.ts';
import { withExtrasInDescription } from '../../kept-notes.ts';

const front = `flowchart TB
 vip["VIP 10.44.7.10"] --> lb1["lb-1 HAProxy"] & lb2["lb-2 HAProxy"]`;
const withMasters = (labels: readonly string[], more = ''): string =>
  [front, ...labels.map((label, at) => `lb1 & lb2 --> cp${at + 1}["${label}"]`), more].join('\n');
const below = (lines: readonly string[]): string[] =>
  lines.map((line, at) => `cp-${at + 1}<br/>master + etcd<br/>${line}`);

async function read(text: string, name = 'a.mmd') {
  const design = (await openText(text, name)).result.design!;
  const { hosts, components, checks } = design.topology;
  return {
    quotes: design.requests?.map((each) => renderMessage(each, 'en')) ?? [],
    points: skippedInputLines(checks.leftOut).map(({ note }) => renderMessage(note, 'en')),
    stored: JSON.stringify(withExtrasInDescription(design, 'en')),
    names: [...hosts, ...components].map(({ name }) => name).join(),
    hostsWith: (kind: string) =>
      hosts
        .filter(({ id }) => components.some((each) => each.host === id && each.kind === kind))
        .map((host) => host.name),
  };
}

it('quotes a hypervisor in labels, and stores only the hosts', async () => {
  const { quotes, points, stored } = await read(withMasters(below(['pve1', 'pve1', 'pve2'])));
  expect(quotes).toEqual(['cp-1, cp-2: “pve1” was not used.', 'cp-3: “pve2” was not used.']);
  expect(points[1]).toContain('words in the labels of cp-1, cp-2, cp-3');
  expect(stored).not.toContain('pve');
});

it('quotes the unused words of a draw.io drawing', async () => {
  const cells = below(['pve1', 'pve1', '']).map(
    (label, at) =>
      `<mxCell id="m${at}" value="${label.replaceAll('<', '&lt;')}" style="html=1" vertex="1" parent="1"><mxGeometry x="${at * 200}" width="120" height="60" as="geometry"/></mxCell>`,
  );
  const xml = `<mxGraphModel><root><mxCell id="0"/><mxCell id="1" parent="0"/>${cells.join('')}</root></mxGraphModel>`;
  expect((await read(xml, 'a.drawio')).quotes).toEqual(['cp-1, cp-2: “pve1” was not used.']);
});

it.each(['node1', 'Server 2', 'host A', 'rack 3', 'standby', '已下线'])(
  'quotes “%s”',
  async (words) => {
    const { quotes } = await read(withMasters(below([words, '', ''])));
    expect(quotes).toEqual([`cp-1: “${words}” was not used.`]);
  },
);

it.each([
  'API server, controller manager, kube-scheduler',
  '10.44.7.11:6443 fd00::ab',
  '4 vCPU / 16GB RAM, 4核8G',
  'cp-1.corp.example',
  'k3s v1.34.1',
])('does not report “%s”', async (words) => {
  const { quotes, points } = await read(withMasters(below([words, '', ''])));
  expect([quotes, points.length]).toEqual([[], 1]);
});

it('reads three names in one shape as three masters', async () => {
  const { hostsWith, quotes } = await read(
    withMasters(['cp-01 / cp-02 / cp-03<br/>API server + etcd']),
  );
  const names = ['cp-01', 'cp-02', 'cp-03'];
  expect([hostsWith('control-plane'), hostsWith('etcd'), quotes]).toEqual([names, names, []]);
});

it.each(['cp-1 / etcd-1', 'cp-1 / cp-1', 'master 2379/2380'])(
  'reads “%s” as one host',
  async (label) => {
    expect((await read(withMasters([label]))).hostsWith('control-plane')).toHaveLength(1);
  },
);

it('reads k8s-w1 as a worker', async () => {
  const masters = [1, 2, 3].map((n) => `cp-${n} master + etcd`);
  const { hostsWith, quotes } = await read(withMasters(masters, 'k1[k8s-w1] & k2[k8s-w2] --> vip'));
  expect([hostsWith('worker'), quotes]).toEqual([['k8s-w1', 'k8s-w2'], []]);
});

it('makes an unknown word in a label part of a name, or quotes it and never stores it', async () => {
  const labels = [...below(['', '10.44.7.12']), 'cp-3 master + etcd', 'Workers ×2', 'lb-3 HAProxy'];
  await fc.assert(
    fc.asyncProperty(
      fc.stringMatching(/^q[qz]{3,6}[1-9]?$/),
      fc.nat(labels.length - 1),
      fc.constantFrom(' _', '<br/>_', '<br/>(_)', ', _'),
      async (word, at, form) => {
        const edited = labels.with(at, labels[at]! + form.replace('_', word));
        const { names, quotes, stored } = await read(withMasters(edited, 'cp1 -.- cp2'));
        if (names.includes(word)) return;
        expect(quotes.join()).toContain(word);
        expect(stored).not.toContain(word);
      },
    ),
    { seed: 176, numRuns: 40 },
  );
});
