import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../graph/topology-index.ts';
import { templateById } from '../../model/templates/registry.ts';
import type { Topology } from '../../model/topology.ts';
import { applyCommand } from '../apply.ts';
import { planNaming } from './name-hosts.ts';
import { planTable } from './plan-table.ts';
import { readTable } from './read-table.ts';

function naming(template: string, text: string) {
  const before = templateById(template)!.build();
  const reading = readTable(text);
  if (!reading.ok) throw new Error('not a table');
  const { rows, fields } = reading.table;
  return { before, found: planNaming(before, (on) => planTable(on, rows, fields, false)) };
}

function named(template: string, text: string) {
  const { before, found } = naming(template, text);
  const result = applyCommand(before, found!.plan.command!);
  if (!result.ok) throw new Error('refused');
  return { ...found!, before, after: result.topology };
}

/** Each host as `name address zone roles`. */
function hostsOf(topology: Topology): string[] {
  const { componentsOnHost, domains } = indexTopology(topology);
  return topology.hosts.map(({ id, name, addresses, failureDomain = '' }) =>
    [
      name,
      ...addresses,
      domains.get(failureDomain)?.name,
      ...(componentsOnHost.get(id) ?? []).map(({ kind }) => kind),
    ].join(' '),
  );
}

const ten = `name,ip,site,role
fra-lb-01,10.20.1.5,FRA-1,HAProxy + keepalived
fra-cp-01,10.20.1.11,FRA-1,master
fra-cp-02,10.20.1.12,FRA-1,master
fra-etcd-01,10.20.1.21,FRA-1,etcd
fra-etcd-02,10.20.1.22,FRA-1,etcd
muc-lb-01,10.20.2.5,MUC-2,HAProxy + keepalived
muc-cp-01,10.20.2.11,MUC-2,master
muc-etcd-01,10.20.2.21,MUC-2,etcd
muc-etcd-02,10.20.2.22,MUC-2,etcd
wit-etcd-01,10.20.9.21,WITNESS,etcd`;

describe('naming the hosts of a template', () => {
  it('makes the listed hosts the hosts of the design', () => {
    const { after, removed, isLikely, plan } = named('external-5-5-3-zones', ten);
    expect(hostsOf(after).toSorted()).toEqual([
      'fra-cp-01 10.20.1.11 FRA-1 control-plane',
      'fra-cp-02 10.20.1.12 FRA-1 control-plane',
      'fra-etcd-01 10.20.1.21 FRA-1 etcd',
      'fra-etcd-02 10.20.1.22 FRA-1 etcd',
      'fra-lb-01 10.20.1.5 FRA-1 load-balancer',
      'muc-cp-01 10.20.2.11 MUC-2 control-plane',
      'muc-etcd-01 10.20.2.21 MUC-2 etcd',
      'muc-etcd-02 10.20.2.22 MUC-2 etcd',
      'muc-lb-01 10.20.2.5 MUC-2 load-balancer',
      'wit-etcd-01 10.20.9.21 WITNESS etcd',
    ]);
    expect(removed).toEqual(['master-4', 'master-5', 'lb-3']);
    expect(isLikely).toBe(true);
    expect(plan.rows.map(({ change }) => change)).toEqual(Array(10).fill('change'));
    expect(after.failureDomains.map(({ name }) => name)).toEqual([
      'region-1',
      'FRA-1',
      'MUC-2',
      'WITNESS',
    ]);
  });

  it('keeps neither the subnet nor the address of the VIP that the hosts have left', () => {
    const { after } = named('external-5-5-3-zones', ten);
    expect(after.network.hostSubnets).toEqual([]);
    expect(after.endpoints).toMatchObject([{ name: 'api-vip', address: '' }]);
  });

  it('takes the VIP of the list', () => {
    const { after } = named('external-5-5-3-zones', `${ten}\npay-api,10.20.1.100,,VIP`);
    expect(after.endpoints).toMatchObject([{ name: 'pay-api', address: '10.20.1.100' }]);
  });

  it('finds the roles in the names of a hosts file, and leaves other layers alone', () => {
    const file =
      '10.0.0.53 k8s-lb1\n10.0.0.54 k8s-lb2\n10.0.0.61 k8s-cp1\n10.0.0.62 k8s-cp2\n10.0.0.63 k8s-cp3';
    const { before, after, removed } = named('stacked-3-zones', file);
    expect(hostsOf(after)).toEqual([
      'k8s-lb1 10.0.0.53 zone-a load-balancer',
      'k8s-lb2 10.0.0.54 zone-b load-balancer',
      'k8s-cp1 10.0.0.61 zone-a control-plane etcd',
      'k8s-cp2 10.0.0.62 zone-b control-plane etcd',
      'k8s-cp3 10.0.0.63 zone-c control-plane etcd',
      ...hostsOf(before).slice(5),
    ]);
    expect(removed).toEqual([]);
    expect(after.endpoints).toEqual(before.endpoints);
    expect(after.links).toEqual(before.links);
  });

  it('gives plain names to the masters first', () => {
    const { after } = named('stacked-3-zones', 'srv-a1\nsrv-a2\nsrv-a3');
    const masters = after.components.filter(({ kind }) => kind === 'control-plane');
    expect(masters.map(({ name }) => name)).toEqual(['srv-a1', 'srv-a2', 'srv-a3']);
    expect(after.hosts).toHaveLength(8);
  });

  it('removes a zone that the list leaves empty', () => {
    const list = 'name,role,zone\nm1,master,A\nm2,master,A\nm3,master,B';
    const { after } = named('stacked-5-2-2-1', `${list}\nl1,lb,A\nl2,lb,B\nw1,worker,A`);
    expect(after.failureDomains.map(({ name }) => name)).toEqual(['region-1', 'A', 'B']);
  });

  it.each([
    ['more workers', 'name,role\napp-1,worker\napp-2,worker'],
    ['one more master', 'name,role\nfra-cp-04,master'],
    ['masters that continue the numbers', 'name,role\nmaster-4,master\nmaster-5,master'],
  ])('is not what a list of %s probably means', (_what, list) => {
    expect(naming('stacked-3-zones', list).found?.isLikely).toBe(false);
  });

  it('is not offered for hosts that the design has', () => {
    expect(naming('stacked-3-zones', 'name,ip\nmaster-1,10.0.0.99').found).toBeUndefined();
  });
});
