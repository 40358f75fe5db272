import * as fc from 'fast-check';
import { marked } from 'marked';
import { describe, expect, it } from 'vitest';
import { arbitraryBrokenTopology } from '../../testing/generators/arbitrary-broken-topology.ts';
import { arbitraryTopology } from '../../testing/generators/arbitrary-topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import { isPrintable } from '../../format/text.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { languages } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { buildDesignBundle } from '../design-bundle.ts';
import { gameDayReport } from './game-day-report.ts';

const reportOf = (document: Topology): string => gameDayReport(indexTopology(document), 'en') ?? '';
const pair = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').oneSegment();

function drillRow(text: string, drill: string): string {
  return text.split('\n').find((line) => line.startsWith(`| ${drill} |`)) ?? '';
}

describe('game day drills', () => {
  const text = reportOf(pair.build());

  it('say what to do, the expected result and its time', () => {
    expect(drillRow(text, 'lb-1: haproxy')).toMatch(
      /`systemctl stop haproxy` \| The API serves reads and writes.*\| 6\.6 s \| `systemctl start haproxy`/,
    );
    expect(drillRow(text, 'lb-1: keepalived')).toContain('| 3.6 s |');
    expect(drillRow(text, 'master-1, master-2, master-3: etcd')).toContain(
      'mv /etc/kubernetes/manifests/etcd.yaml /root/',
    );
    expect(drillRow(text, 'lb-1')).toContain('cut its power or network');
    expect(drillRow(text, 'zone-a isolated')).toContain('From zone-a: The API is unavailable');
  });

  it('share a row if action and result are equal', () => {
    expect(text.match(/kube-apiserver\.yaml \/root\//g)).toHaveLength(1);
    expect(drillRow(text, 'master-1, master-2, master-3')).toContain('cut its power or network');
  });

  it('warn that the node of a stopped API server becomes NotReady', () => {
    expect(text).toContain('that node becomes NotReady after about a minute');
  });

  it('say how to return a VIP that does not move back', () => {
    expect(text).toContain('The times below assume that lb-1 holds vip');
    const returns = pair.build();
    for (const endpoint of returns.endpoints) if (endpoint.kind === 'vip') endpoint.preempt = true;
    expect(reportOf(returns)).not.toContain('nopreempt');
  });

  it('stop external etcd by its unit', () => {
    const external = reportOf(topology().controlPlanes(3).externalEtcd(3).build());
    expect(drillRow(external, 'etcd-1, etcd-2, etcd-3: etcd')).toContain('`systemctl stop etcd`');
  });

  it('are empty without masters, and limited if there are many', () => {
    expect(gameDayReport(indexTopology(topology().loadBalancers(2).build()), 'en')).toBeUndefined();
    const many = reportOf(topology().stacked(90).build());
    expect(many.split('\n').length).toBeLessThan(180);
    expect(many).toMatch(/Similar drills not listed: \d+\./);
  });

  it('are in the bundle, and the runbook links to them', () => {
    const { files } = buildDesignBundle(pair.build(), 'en');
    const content = (path: string) => files.find((file) => file.path === path)?.content ?? '';
    expect(content('docs/game-day.md')).toBe(text);
    expect(content('RUNBOOK.md')).toContain('`docs/game-day.md`');
  });

  it('are plain Markdown, whatever the names contain', async () => {
    const any = fc.oneof(arbitraryTopology(), arbitraryBrokenTopology());
    await fc.assert(
      fc.property(any, fc.constantFrom(...languages), (design, language) => {
        const told = gameDayReport(indexTopology(design), language) ?? '';
        expect(told.split('\n').every(isPrintable)).toBe(true);
        const kinds = new Set<string>();
        void marked.walkTokens(marked.lexer(told), (token) => {
          kinds.add(token.type);
        });
        for (const kind of ['html', 'link', 'image']) expect(kinds).not.toContain(kind);
      }),
    );
  });
});
