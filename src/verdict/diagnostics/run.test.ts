import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { languages } from '../../design/model/message.ts';
import { emptyTopology } from '../../design/model/topology.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { diagnosticKey, severities } from './diagnostic.ts';
import { rules } from './registry.ts';
import { renderDiagnostic } from './render.ts';
import { runDiagnostics } from './run.ts';

const everyTemplate = templates.map((template) => [template.id, template] as const);

describe('runDiagnostics', () => {
  it('finds nothing on an empty canvas', () => {
    expect(runDiagnostics(indexTopology(emptyTopology('new')))).toEqual([]);
  });

  it('keeps a problem that the best case has too, with another cause', () => {
    const design = topology().stacked(1).profile('production').build();
    design.checks.unknown = [{ fact: 'masters' }];
    const found = runDiagnostics(indexTopology(design)).map(({ rule }) => rule);
    expect(found).toContain('failure-domain/host-not-survived');
  });

  it('sorts by severity, then by rule, then by position in the document', () => {
    const design = topology().controlPlanes(3).loadBalancers(2, { priority: 255 }).vip('').build();
    const found = runDiagnostics(indexTopology(design));
    const order = rules.map((rule) => rule.id as string);
    const ranks = found.map(
      ({ severity, rule }) => severities.indexOf(severity) * 1000 + order.indexOf(rule),
    );
    expect(ranks).toEqual(ranks.toSorted((a, b) => a - b));
    const priorities = found.filter(({ rule }) => rule === 'lb/priority-255');
    expect(priorities.map(({ targets }) => targets[0].id)).toEqual(['lb1', 'lb2']);
  });

  it.each([
    [undefined, false],
    ['2026-10-27', false],
    ['2026-10-28', true],
  ])('reports the end of support only if it is told the date (%s)', (today, reported) => {
    const design = topology().cluster({ kubernetesVersion: '1.34.9' }).stacked(1).build();
    const found = runDiagnostics(indexTopology(design), { today });
    expect(found.some(({ rule }) => rule === 'control-plane/support-ended')).toBe(reported);
  });

  it.each(everyTemplate.filter(([, { good }]) => good))(
    'finds no error and no warning in the template %s',
    (_, { build }) => {
      const found = runDiagnostics(indexTopology(build()));
      expect(found.filter(({ severity }) => severity !== 'info')).toEqual([]);
    },
  );

  it.each(everyTemplate.filter(([, { teaches }]) => teaches !== undefined))(
    'finds an error in the bad example %s',
    (_, { build }) => {
      const found = runDiagnostics(indexTopology(build()));
      expect(found.some(({ severity }) => severity === 'error')).toBe(true);
    },
  );

  it.each(everyTemplate)('reports each problem of %s once, in both languages', (_, { build }) => {
    const found = runDiagnostics(indexTopology(build()));
    const keys = found.map(diagnosticKey);
    expect(new Set(keys).size).toBe(keys.length);
    for (const language of languages) {
      const messages = found.map((diagnostic) => renderDiagnostic(diagnostic, language).message);
      expect(new Set(messages).size).toBe(messages.length);
      expect(messages.join('\n')).not.toMatch(/\{\w+\}/);
    }
  });
});

describe('one problem, one rule', () => {
  const rulesAbout = (design: ReturnType<typeof topology>, ...elements: string[]): string[] =>
    runDiagnostics(indexTopology(design.build()))
      .filter(({ targets, severity }) => severity !== 'info' && elements.includes(targets[0].id))
      .map(({ rule }) => rule);

  it('reports two stacked masters for the masters, and in a lab for etcd', () => {
    const two = () => topology().stacked(2).loadBalancers(2).vip('10.0.0.100');
    expect(rulesAbout(two(), 'm1', 'm2', 'etcd')).toEqual(['control-plane/two-masters-stacked']);
    expect(rulesAbout(two().profile('learning'), 'm1', 'etcd')).toEqual(['etcd/two-members']);
  });

  it('reports a zone once for the quorum, and the cluster once for its zones', () => {
    const design = () => topology().zones(2).stacked(3).loadBalancers(2).vip('10.0.0.100');
    expect(rulesAbout(design(), 'zone-a')).toEqual(['failure-domain/zone-not-survived']);
    expect(rulesAbout(design(), 'etcd')).toEqual(['etcd/two-zones']);
  });

  it('reports the only zone once', () => {
    const design = () => topology().zones(1).stacked(3).loadBalancers(2).vip('10.0.0.100');
    expect(rulesAbout(design(), 'zone-a', 'etcd', 'vip', 'm1')).toEqual([
      'failure-domain/one-zone',
    ]);
    expect(rulesAbout(design().profile('multi-zone'), 'zone-a')).toEqual([
      'failure-domain/one-zone',
    ]);
  });

  it('reports a hypervisor once for etcd and masters', () => {
    const design = topology()
      .domain('hypervisor', 'vmhost-1')
      .stacked(3, { in: ['vmhost-1'] })
      .loadBalancers(2)
      .vip('10.0.0.100');
    expect(rulesAbout(design, 'vmhost-1')).toEqual(['failure-domain/hypervisor']);
  });

  it('reports a host with two voters once', () => {
    const design = topology()
      .controlPlanes(3)
      .externalEtcd(3)
      .loadBalancers(2)
      .vip('10.0.0.100')
      .with((document) => {
        const member = document.components.find(({ id }) => id === 'e2');
        if (member) member.host = 'host-e1';
      });
    expect(rulesAbout(design, 'host-e1')).toEqual(['etcd/shared-host']);
  });

  it('reports a hostile host name once', () => {
    const design = topology()
      .stacked(3)
      .loadBalancers(2)
      .vip('10.0.0.100')
      .with((document) => {
        const [host] = document.hosts;
        if (host) host.name = '../Etc';
      });
    expect(rulesAbout(design, 'host-m1')).toEqual(['naming/path-unsafe']);
  });
});
