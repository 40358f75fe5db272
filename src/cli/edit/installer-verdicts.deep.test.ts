import { describe, expect, it } from 'vitest';
import { buildDesignBundle } from '../../bundle/design-bundle.ts';
import { nextSketchStep } from '../../design/commands/layers/sketch-steps.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { isUnknown } from '../../design/model/provenance/unknown-facts.ts';
import { captionOf } from '../../picture/files/drawn/caption.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { topology } from '../../testing/topology-builder.ts';
import { checkDesign } from '../../verdict/diagnostics/run.ts';
import { changeDesign } from './change-design.ts';
import type { RequestedChanges } from './changes.ts';
import { apiDownWarning } from './edit-answer.ts';
import { messageRenderer } from './voice.ts';
import { judge } from '../../verdict/judge/judge.ts';

const masters = withAddressesByName(topology().zones(3).stacked(3).workers(3).build());

const edited = (design: Topology, changes: RequestedChanges): Topology =>
  changeDesign(design, changes, messageRenderer('en'));
const verdictOf = (design: Topology): string =>
  renderMessage(judge(indexTopology(design)).sentence, 'en');
const problemsOf = (design: Topology): string[] =>
  checkDesign(indexTopology(design)).diagnostics.map(({ rule }) => rule);

describe('a direct endpoint', () => {
  const withFront = (installer: string, kind: string): Topology =>
    edited(masters, { set: { 'cluster.installer': installer }, do: [`endpoint kind=${kind}`] });

  it.each(['k3s', 'rke2', 'talos', 'k0s', 'kubeasz'])(
    'has the verdict and the problems of a proxy on each node with %s',
    (installer) => {
      const [direct, proxy] = [withFront(installer, 'direct'), withFront(installer, 'node-proxy')];
      expect(verdictOf(direct)).toMatch(
        /^Survives the loss of any one host or zone \(nodes fail over/,
      );
      expect(verdictOf(direct)).toBe(verdictOf(proxy));
      expect(problemsOf(direct)).toEqual(problemsOf(proxy));
    },
  );

  it('fails with its master if the installer has no proxy', () => {
    expect(verdictOf(withFront('kubeadm', 'direct'))).toMatch(/^Fails if master-1/);
  });
});

describe('an SQL database instead of etcd', () => {
  const open = { ...masters, checks: { ...masters.checks, unknown: [{ fact: 'etcd-placement' }] } };
  const listed = edited(open, { hosts: [{ name: 'pg', address: '10.0.0.30' }], vip: '10.0.0.10' });
  const k3s = edited(listed, { set: { 'cluster.installer': 'k3s' } });
  const sql = edited(k3s, { apply: ['etcd-placement:sql'] });

  it('is possible as long as a host has no role', () => {
    expect(isUnknown(k3s, 'etcd-placement')).toBe(true);
    expect(isUnknown(edited(k3s, { remove: ['pg'] }), 'etcd-placement')).toBe(false);
    expect(() => edited(listed, { apply: ['etcd-placement:sql'] })).toThrow(/etcd-placement:sql/);
  });

  it('is an answer before an installer is chosen, and then chooses it', () => {
    expect(edited(listed, { apply: ['etcd-placement:k3s-sql'] })).toEqual(sql);
  });

  it('has its sentence in the picture', () => {
    expect(captionOf(indexTopology(sql), { language: 'en' }).verdict).toMatch(/^No verdict/);
  });

  it('gives no verdict, and says nothing about an etcd', () => {
    expect(verdictOf(sql)).toMatch(/^No verdict/);
    expect(edited(k3s, { apply: ['use-sql'] })).toEqual(sql);
    expect(isUnknown(sql, 'etcd-placement')).toBe(false);
    expect(apiDownWarning(k3s, sql)).toBeUndefined();
    expect(problemsOf(sql)).not.toContain('lb/kube-vip-quorum');
    const texts = buildDesignBundle(sql, 'en').files.filter(({ path }) => path.endsWith('.md'));
    const lines = texts.flatMap(({ content }) => String(content).split('\n'));
    const aboutEtcd = /API is unavailable|and (?:their )?etcd\b(?!\))|etcd keeps|etcd quorum/;
    expect(lines.filter((line) => aboutEtcd.test(line))).toEqual([]);
  });

  it('is taken back by the offer, the button, or an installer without it', () => {
    const button = nextSketchStep(indexTopology(sql))!.choices[0]!.command;
    for (const back of [edited(sql, { apply: ['use-etcd'] }), runCommands(sql, button)]) {
      expect(verdictOf(back)).toMatch(/^Survives/);
      expect(back.checks.datastore).toBeUndefined();
    }
    const kubeadm = edited(sql, { set: { 'cluster.installer': 'kubeadm' } });
    expect(kubeadm.checks.datastore).toBeUndefined();
  });
});
