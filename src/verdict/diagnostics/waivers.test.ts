import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology, Waiver } from '../../design/model/topology.ts';
import { diagnosticKey } from './diagnostic.ts';
import { checkDesign } from './run.ts';
import { unusedWaivers } from './waivers.ts';

function checkWithWaivers(document: Topology, ...waivers: Waiver[]) {
  return checkDesign(indexTopology({ ...document, checks: { ...document.checks, waivers } }));
}

const lonely = topology().stacked(1).build();
const single: Waiver = {
  rule: 'etcd/single-member',
  severity: 'off',
  reason: 'A lab that is rebuilt each night',
};

describe('waivers', () => {
  it('hide problems and keep them with the reason', () => {
    const before = checkWithWaivers(lonely);
    const after = checkWithWaivers(lonely, single);
    // With `etcd/single-member` waived, its effect is reported instead: the host is a single point
    // of failure.
    const loss = 'failure-domain/host-not-survived no-quorum host host-m1';
    expect(after.diagnostics.map(diagnosticKey)).toContain(loss);
    expect(after.diagnostics.map(diagnosticKey).filter((key) => key !== loss)).toEqual(
      before.diagnostics.map(diagnosticKey).filter((key) => !key.startsWith('etcd/single-member')),
    );
    expect(after.waived).toMatchObject([
      {
        rule: 'etcd/single-member',
        severity: 'error',
        waiver: { from: 'error', reason: single.reason },
      },
    ]);
  });

  it('change the severity of a problem and its position in the list', () => {
    const { diagnostics, waived } = checkWithWaivers(lonely, { ...single, severity: 'info' });
    const found = diagnostics.findIndex(({ rule }) => rule === single.rule);
    expect(diagnostics[found]).toMatchObject({ severity: 'info', waiver: { from: 'error' } });
    expect(diagnostics.map(({ severity }) => severity)).toEqual(
      ['error', 'warning', 'info'].flatMap((grade) =>
        diagnostics.filter(({ severity }) => severity === grade).map(({ severity }) => severity),
      ),
    );
    expect(waived).toEqual([]);
  });

  it('for one element leave the others alone, and override those for the rule', () => {
    const pair = topology().stacked(3).loadBalancers(2).build();
    for (const host of pair.hosts) host.addresses = ['10.0.0.1'];
    const all = checkWithWaivers(pair).diagnostics.filter(
      ({ rule }) => rule === 'network/ip-duplicate',
    );
    const about = all[0]?.targets[0].id ?? '';
    const rule = 'network/ip-duplicate';
    const one: Waiver = { rule, element: about, severity: 'off', reason: 'known' };
    expect(checkWithWaivers(pair, one).waived.map(({ targets }) => targets[0].id)).toEqual([about]);
    const mixed = checkWithWaivers(pair, one, { rule, severity: 'warning', reason: 'a clone' });
    expect(mixed.waived.map(({ targets }) => targets[0].id)).toEqual([about]);
  });

  it('are listed if they match no problem', () => {
    const waivers: Waiver[] = [single, { ...single, rule: 'etcd/no-such-rule' }];
    const { diagnostics, waived } = checkWithWaivers(lonely, ...waivers);
    expect(unusedWaivers(waivers, [...diagnostics, ...waived])).toEqual([waivers[1]]);
  });
});
