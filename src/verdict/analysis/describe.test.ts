import { describe, expect, it } from 'vitest';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { computeTolerance } from './compute-tolerance.ts';
import { describeState, describeTolerances } from './describe.ts';
import { evaluateScenario } from './evaluate.ts';

function stateSentences(builder: TopologyBuilder, ...failed: string[]): { en: string; zh: string } {
  const index = indexTopology(builder.build());
  const said = describeState(index, evaluateScenario(index, { failed })[0]!);
  return { en: renderMessage(said, 'en'), zh: renderMessage(said, 'zh') };
}

function weakestPoints(builder: TopologyBuilder): Record<string, string | null> {
  const index = indexTopology(builder.build());
  return Object.fromEntries(
    describeTolerances(index, computeTolerance(index)).map((part) => [
      `${part.kind} ${part.tolerated}/${part.elements}`,
      part.weakest && renderMessage(part.weakest, 'en'),
    ]),
  );
}

const withExternalEtcd = (): TopologyBuilder =>
  topology().zones(2).controlPlanes(3).externalEtcd(3).loadBalancers(2).vip('');

describe('describeState', () => {
  it('explains a state in one sentence, in both languages', () => {
    expect(stateSentences(withExternalEtcd())).toEqual({
      en: 'The API serves reads and writes.',
      zh: 'API 可正常读写。',
    });
    expect(stateSentences(withExternalEtcd(), 'e1', 'lb1')).toEqual({
      en: 'The API serves reads and writes, but has no redundancy left: only one load balancer or endpoint is up, only 2 of 3 etcd voters are up.',
      zh: 'API 可正常读写，但已无冗余：负载均衡器或入口仅剩一个、3 个 etcd 投票成员中只有 2 个可用。',
    });
    expect(stateSentences(withExternalEtcd(), 'lb1', 'lb2', 'e1', 'e2')).toEqual({
      en: 'The API is unavailable: nothing responds at the address that clients use; etcd has no quorum (1 of 3 voters is up, 2 needed). Workloads keep running, but nothing can be changed or rescheduled.',
      zh: 'API 不可用：客户端使用的地址无响应；etcd 达不到法定人数，3 个投票成员中有 1 个可用，需要 2 个。运行中的工作负载不受影响，但无法变更或重新调度。',
    });
  });

  it('mentions stale reads and the share of failed requests', () => {
    const tcp = topology().stacked(3).loadBalancers(1, { healthCheck: 'tcp' }).vip('');
    expect(stateSentences(tcp, 'e1').en).toMatch(/^33% of API requests keep failing/);
    expect(stateSentences(tcp, 'e1', 'e2').en).toMatch(/or serves only stale reads: etcd has no/);
  });

  it('distinguishes a VIP kept by a failed load balancer from a missing one', () => {
    const kept = topology().stacked(3).loadBalancers(2).vip('', { check: 'none' });
    expect(stateSentences(kept, 'lb1').en).toMatch(
      /unavailable: a failed load balancer still holds the VIP\./,
    );
    expect(weakestPoints(kept)).toMatchObject({
      'component 0/8': 'load balancer lb-1 (a failed load balancer still holds the VIP)',
    });
  });

  it('distinguishes etcd without space from an outage', () => {
    expect(stateSentences(withExternalEtcd(), 'etcd:space').en).toBe(
      'The API serves reads but rejects writes: etcd is out of space (NOSPACE alarm). Workloads keep running, but nothing can be changed or rescheduled.',
    );
    expect(stateSentences(withExternalEtcd(), 'etcd:space', 'lb1', 'lb2').en).toMatch(
      /^The API is unavailable: nothing responds at the address that clients use; etcd is out of space/,
    );
  });

  it('supports designs without etcd', () => {
    expect(stateSentences(topology().controlPlanes(1)).en).toContain('etcd has no voting members');
  });
});

describe('describeTolerances', () => {
  it('names what the design does not survive, with the numbers', () => {
    expect(weakestPoints(withExternalEtcd())).toEqual({
      'component 1/8': 'etcd member etcd-1, etcd member etcd-2 (2 of 3 etcd voters lost)',
      'host 1/8': 'etcd-1, etcd-2 (2 of 3 etcd voters lost)',
      'zone 0/2': 'zone-a (2 of 3 etcd voters lost)',
    });
  });

  it('names the quorum if the VIP is lost only because of it', () => {
    expect(weakestPoints(topology().stacked(3).kubeVip('10.0.0.100'))['host 1/3']).toBe(
      'master-1, master-2 (2 of 3 etcd voters lost)',
    );
  });

  it('shortens long lists and reports a design that is down without a failure', () => {
    const five = topology().stacked(9).loadBalancers(9).vip('');
    expect(weakestPoints(five)['host 4/18']).toBe(
      'master-1, master-2, master-3, master-4, and 1 more (5 of 9 etcd voters lost)',
    );
    expect(weakestPoints(topology().stacked(1).vip(''))['host 0/1']).toBe(
      'with no failure (clients cannot reach any load balancer or endpoint)',
    );
  });

  it('shows names unchanged, whatever they contain', () => {
    const named = topology()
      .stacked(1)
      .with(({ hosts }) => {
        hosts[0]!.name = '{part0_name} $& <script>';
      });
    expect(weakestPoints(named)['host 0/1']).toBe(
      '{part0_name} $& <script> (1 of 1 etcd voter lost)',
    );
  });

  it('names no weakness if all elements of a kind may fail', () => {
    const rack = topology().domain('rack', 'rack').stacked(3).loadBalancers(2).vip('');
    rack.with(({ hosts }) => {
      hosts[0]!.failureDomain = 'rack';
    });
    expect(weakestPoints(rack)['rack 1/1']).toBeNull();
  });
});
