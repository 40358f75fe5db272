import * as fc from 'fast-check';
import { marked } from 'marked';
import { describe, expect, it } from 'vitest';
import { arbitraryBrokenTopology } from '../testing/generators/arbitrary-broken-topology.ts';
import { topology } from '../testing/topology-builder.ts';
import { views } from '../picture/mermaid/registry.ts';
import { isPrintable } from '../format/text.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { languages, type Language } from '../design/model/message.ts';
import { templates } from '../design/model/templates/registry.ts';
import type { Topology } from '../design/model/topology.ts';
import { designReviewMarkdown } from './review-report.ts';

const reviewOf = (document: Topology, language: Language = 'en'): string =>
  designReviewMarkdown(indexTopology(document), language);

const buildTemplate = (id: string): Topology => templates.find((each) => each.id === id)!.build();

/** Texts of the headings of a level, in order. */
function headingsIn(text: string, level: number): string[] {
  return marked
    .lexer(text)
    .flatMap((token) => (token.type === 'heading' && token['depth'] === level ? [token] : []))
    .map(({ text: heading }) => String(heading).replaceAll('\\', ''));
}

describe('designReviewMarkdown', () => {
  it('has its sections in the order of a review', () => {
    const document = buildTemplate('bad-two-zones-2-1');
    document.checks.waivers.push({ rule: 'etcd/two-zones', severity: 'off', reason: 'x' });
    document.scenarios.push({
      id: 's',
      name: 'Zone lost',
      steps: [{ action: 'fail', targets: [document.failureDomains[1]!.id] }],
    });
    const text = reviewOf(document);
    expect(headingsIn(text, 1)).toEqual(['Design review: Three masters in two zones']);
    expect(headingsIn(text, 2)).toEqual([
      'What if',
      'Scenarios',
      'Requirements',
      'Machines',
      'Network',
      'Connections',
      'Problems',
      'Waivers',
      'Failure tolerance',
      'Availability',
      'Diagrams',
      'Declared facts',
      'What this review does not cover',
    ]);
    expect(text).toContain('| Profile | multi-zone: the API must survive');
    expect(text).toContain('| zones | 0 | 2 | ');
    expect(text).toMatch(/API: reads and writes \| 99\.\d+% \| \d+ min\/year/);
    expect(text).toMatch(/### Zone lost\n\n#### 1\. .* fails\n\nThe API /);
  });

  it('lists each problem with location, reason and remedy, worst first', () => {
    const text = reviewOf(buildTemplate('bad-two-zones-2-1'));
    expect(headingsIn(text.split('## Problems')[1]!, 3).slice(0, 2)).toEqual([
      'Cause of the red verdict',
      'Notes (3)',
    ]);
    expect(text).toMatch(
      /#### If “zone-a” is lost, the API goes down, .*\n\n- Where: zone-a\n- Why: \S.*\n- What to do: \S.*\n- Rule: `failure-domain\/zone-not-survived`\n/,
    );
    expect(reviewOf(buildTemplate('stacked-3-zones'))).not.toMatch(/### (Errors|Warnings)/);
  });

  it('lists waivers with reason and effect', () => {
    const document = buildTemplate('bad-two-zones-2-1');
    const about = document.failureDomains.find(({ name }) => name === 'zone-a')!.id;
    document.checks.waivers.push(
      { rule: 'etcd/two-zones', severity: 'off', reason: 'The third zone comes in May' },
      { rule: 'failure-domain/zone-not-survived', element: about, severity: 'info', reason: 'ok' },
      { rule: 'etcd/no-members', severity: 'off', reason: 'Long gone' },
    );
    const text = reviewOf(document);
    expect(text).toContain(
      '| `etcd/two-zones` | all problems from this rule | off | The third zone comes in May | 1 |',
    );
    expect(text).toContain('| `failure-domain/zone-not-survived` | zone-a | note | ok | 1 |');
    expect(text).toContain('| Long gone | none: no longer needed |');
    expect(text).toMatch(/Waived problems:\n\n- warning: .* \(`etcd\/two-zones`\)/);
    expect(text).toContain('- Severity: default error, changed because: ok');
  });

  it('includes every view', () => {
    const design = buildTemplate('stacked-3-zones');
    design.network.services = [{ name: 'NTP' }];
    const text = reviewOf(design);
    const fences = marked.lexer(text).filter((token) => token.type === 'code');
    expect(fences).toHaveLength(views.length);
    for (const fence of fences) expect(fence).toMatchObject({ lang: 'mermaid' });
  });

  it('includes the drawn picture if it is asked to', () => {
    const text = designReviewMarkdown(
      indexTopology(buildTemplate('stacked-3-zones')),
      'en',
      undefined,
      true,
    );
    const html = marked.parse(text, { async: false });
    const [, picture = ''] = /<img src="data:image\/svg\+xml;base64,([^"]+)"/.exec(html) ?? [];
    expect(Buffer.from(picture, 'base64').toString()).toMatch(/^<svg [^]*>master-3</);
  });

  it('groups equal facts, and lists what is unknown', () => {
    const document = topology().zones(2).stacked(3).vip('10.0.0.9').build();
    for (const host of document.hosts.slice(0, 2))
      Object.assign(host, { cpus: 4, timeSync: false });
    Object.assign(document.network, { dhcpRanges: ['10.0.0.50-10.0.0.99'] });
    document.cluster.apiServerOptions.push({ name: 'goaway-chance', value: '0.001' });
    document.network.firewalls.push({
      failureDomain: document.failureDomains[0]!.id,
      allow: ['tcp/6443', 'vrrp'],
    });
    const text = reviewOf(document);
    const [one, two] = document.hosts;
    expect(text).toContain(`| CPUs | 4 | ${one!.name}, ${two!.name} |`);
    expect(text).toContain('| Clock sync | none | ');
    expect(text).toContain('| DHCP ranges | 10.0.0.50-10.0.0.99 | the whole design |');
    expect(text).toContain('| kube-apiserver flags | \\--goaway-chance=0.001 | the whole');
    expect(text).toMatch(/\| Firewall allows \| tcp\/6443, vrrp \| /);
    expect(text).toMatch(
      /rules were skipped because these values are not set: Memory; .*Round-trip time/,
    );
  });

  it.each(languages)('gives the same bytes for the same topology, in %s', (language) => {
    for (const template of templates) {
      const text = reviewOf(template.build(), language);
      expect(reviewOf(template.build(), language)).toBe(text);
      expect(text).not.toMatch(/(?<!\{)\{[a-z]\w*\}/);
    }
  });

  it('can be written in Chinese', () => {
    const text = reviewOf(buildTemplate('bad-two-zones-2-1'), 'zh');
    expect(headingsIn(text, 2).slice(0, 4)).toEqual(['故障影响', '要求', '机器清单', '网络']);
    expect(text).toContain('- 处理办法：');
  });

  it('treats user text as text, in any design', async () => {
    await fc.assert(
      fc.property(arbitraryBrokenTopology(), (document) => {
        document.metadata.name = '<img src=x> [a](javascript:1)\n# x';
        const text = reviewOf(document);
        expect(isPrintable(text.replaceAll('\n', '').replaceAll('\t', ''))).toBe(true);
        const html = marked.parse(text, { async: false });
        expect(html).not.toMatch(/<img|href="javascript/);
        expect(headingsIn(text, 1)).toHaveLength(1);
      }),
    );
  });

  it('stays readable for a large design', () => {
    const document = topology()
      .zones(3)
      .stacked(3)
      .with(({ hosts }) => {
        for (let n = 0; n < 1_000; n += 1) {
          hosts.push({ id: `w${n}`, name: `w-${n}`, addresses: [], interface: 'eth0', cpus: 8 });
        }
      })
      .build();
    expect(reviewOf(document)).toContain('| CPUs | 8 | w-0 to w-999 |');
  });
});
