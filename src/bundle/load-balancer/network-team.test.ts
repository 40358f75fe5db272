import { describe, expect, it } from 'vitest';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { ExternalLoadBalancer, Topology } from '../../design/model/topology.ts';
import { buildBundle } from '../bundle.ts';

/** Two data centres with an F5 each, and a small third site. */
function bankDesign(patch: Partial<ExternalLoadBalancer> = {}): TopologyBuilder {
  return topology()
    .zones(3)
    .stacked(3)
    .externalLoadBalancer(['zone-a', 'zone-b'], { sourceAddresses: ['10.0.9.0/28'], ...patch });
}

function fileOf(document: Topology, path: string, language: 'en' | 'zh' = 'en'): string {
  const { files } = buildBundle(document, { language });
  return files.find((file) => file.path === path)?.content ?? '';
}

describe('network-team.md', () => {
  it('says what is open, because the network team gets no other page', () => {
    const page = fileOf(bankDesign({ siteFailover: undefined }).build(), 'network-team.md');
    expect(page).toContain('These values are placeholders: `api.example.internal`');
    expect(page).toContain('Not decided yet. The devices are in several sites.');
  });

  it('has everything that the network team configures', () => {
    const page = fileOf(bankDesign().build(), 'network-team.md');
    for (const line of [
      '| Address | `10.0.0.100` |',
      '| DNS record for this address | `api.example.internal` |',
      '| Port | `tcp/6443` |',
      '| Idle timeout | 4 h |',
      '| f5-1 | zone-a |',
      '| f5-2 | zone-b |',
      '| `master-1` | `10.0.0.11` | `tcp/6443` | zone-a |',
      '| `master-3` | `10.0.0.13` | `tcp/6443` | zone-c |',
      '| Request | `HTTPS GET /readyz`, as text:',
      '| Expected status | `200` |',
      '| 10.0.9.0/28 | 10.0.0.11 | `tcp/6443` |',
      'curl -fsSk -m 3 https://api.example.internal:6443/readyz',
    ]) {
      expect(page).toContain(line);
    }
    expect(page).toContain('(SNAT)');
  });

  it('explains that masters do not need the load balancer if /etc/hosts names them', () => {
    const document = bankDesign({ selfAccess: 'hosts-file' }).build();
    expect(fileOf(document, 'network-team.md')).not.toContain('(SNAT)');
    const hosts = fileOf(document, 'hosts/master-2/etc/kubernetes/quorate-hosts-joined');
    expect(hosts).toContain('10.0.0.12 api.example.internal');
  });

  it('is a step of the runbook, and in the list of files', () => {
    const document = bankDesign().build();
    expect(fileOf(document, 'RUNBOOK.md')).toContain('Give `network-team.md` to the network team');
    expect(fileOf(document, 'README.md')).toContain('`network-team.md`');
    expect(fileOf(document, 'RUNBOOK.md')).not.toMatch(/cloud|provider/i);
  });

  it('notes what nobody knows yet', () => {
    const document = bankDesign({ address: '', sourceAddresses: ['unclear'] }).build();
    const notes = buildBundle(document, { language: 'en' })
      .notes.filter(({ paths }) => paths.includes('network-team.md'))
      .map(({ message }) => renderMessage(message, 'en'));
    expect(notes).toEqual([
      expect.stringContaining('has no address'),
      expect.stringContaining('source addresses of “f5” are unknown'),
    ]);
  });

  it('does not let names change the page', () => {
    const page = fileOf(
      bankDesign({ name: 'a|b](x) <i>\n# new', address: '`|1' }).build(),
      'network-team.md',
    );
    expect(page).not.toMatch(/^# new|<i>/m);
  });

  it('does not exist without an external load balancer', () => {
    const document = topology().stacked(3).cloudLoadBalancer().build();
    expect(fileOf(document, 'network-team.md')).toBe('');
  });
});
