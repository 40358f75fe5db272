// @vitest-environment jsdom
import { describe, expect, it } from 'vitest';
import { renderMessage, verbatim } from '../design/model/message.ts';
import { hostileDesign } from '../testing/outputs/doc-job.ts';
import { topology } from '../testing/topology-builder.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templateById } from '../design/model/templates/registry.ts';
import type { Topology } from '../design/model/topology.ts';
import { designSummaryPage } from './design-summary-page.ts';
import { pageForClipboard } from './formatted-page.ts';
import { whatIfTable } from './what-if-table.ts';
import { markPlaceholders } from '../testing/designs/placeholders.ts';

const buildTemplate = (id: string): Topology => templateById(id)!.build();

function clipboardHtmlOf(design: Topology): HTMLElement {
  const page = designSummaryPage(indexTopology(design), 'en');
  const { html } = pageForClipboard(page, 'data:image/png;base64,AA==', { date: 'today' });
  return new DOMParser().parseFromString(html, 'text/html').body;
}
const textsOf = (page: HTMLElement, selector: string) =>
  Array.from(page.querySelectorAll(selector), ({ textContent }) => textContent);

describe('the page', () => {
  it('has verdict, picture, what if, requirements, machines, network, connections and problems', () => {
    const page = clipboardHtmlOf(buildTemplate('stacked-3-zones'));
    expect(textsOf(page, 'h1, h2')).toEqual([
      'Three masters in three zones',
      'What if',
      'Requirements',
      'Machines',
      'Network',
      'Connections',
      'Open problems',
    ]);
    expect(textsOf(page, 'h1 + p')[0]).toMatch(/^This design is a draft\./);
    expect(textsOf(page, 'h1 + p + p')[0]).toMatch(
      /^Survives the loss of any one host or zone\..* of downtime a year\.$/,
    );
    expect(page.querySelector('img')?.alt).toContain('Clients and workers reach api-vip');
    expect(page.querySelectorAll('td:not([style]), style, [class]')).toHaveLength(0);
  });

  it('says what an open question changes', () => {
    const design = buildTemplate('stacked-3-zones');
    design.network.hostSubnets = [];
    markPlaceholders(design, []);
    design.hosts.find(({ name }) => name === 'lb-2')!.addresses = ['10.0.7.12'];
    const { textContent } = clipboardHtmlOf(design);
    expect(textContent).toMatch(
      /if lb-1 and lb-2 are on the same subnet\. Otherwise: Fails if lb-1 is lost/,
    );
    expect(textContent).toContain('These figures apply if lb-1 and lb-2 are on the same subnet.');
  });

  it('has no failures to tell of if the API never works', () => {
    expect(textsOf(clipboardHtmlOf(buildTemplate('load-balanced-masters')), 'h2')).not.toContain(
      'What if',
    );
  });

  it('shows names as text', () => {
    const page = clipboardHtmlOf(hostileDesign);
    expect(page.querySelectorAll('script, a, [onerror], [onload]')).toHaveLength(0);
    expect(page.querySelectorAll('img')).toHaveLength(1);
    expect(page.textContent).toContain('<script>');
  });
});

it('says for each failure how long it takes, and which loss the design still survives', () => {
  const rows = (id: string) =>
    whatIfTable(indexTopology(buildTemplate(id))).rows.map((row) =>
      row.map((cell) => renderMessage(verbatim(cell), 'en')).join(' | '),
    );
  expect(rows('stacked-3-zones')).toEqual(
    expect.arrayContaining([
      'zone-a | 10 s | No other control plane host',
      'One load balancer (lb-1) | 4 s | Any one host except lb-2',
    ]),
  );
  expect(rows('bad-two-zones-2-1')[0]).toBe('zone-a | Not until repaired: the API goes down | ');
});

it('names the appliance that must not fail while the zone of the other is down', () => {
  const design = topology().zones(3).stacked(5).externalLoadBalancer(['zone-a', 'zone-b']);
  const rows = whatIfTable(indexTopology(design.build())).rows.map((row) =>
    row.map((cell) => renderMessage(verbatim(cell), 'en')).join(' | '),
  );
  expect(rows.find((row) => row.includes('f5-1'))).toMatch(/Any one host, but not f5-2$/);
});
