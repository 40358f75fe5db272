import { describe, expect, it } from 'vitest';
import { runCommands as run } from '../../../testing/edits/run-commands.ts';
import { runDiagnostics } from '../../../verdict/diagnostics/run.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { usedIds } from '../../model/ids.ts';
import { templates } from '../../model/templates/registry.ts';
import type { Topology } from '../../model/topology.ts';
import { layerChanges } from './layer-changes.ts';

/**
 * Rules whose notes are expected: they ask for facts or goals that only the user has, or apply to every
 * design with zones. In a cloud, these facts include the addresses in a new zone, which has its own
 * subnet.
 */
const usualNotes = [
  'etcd/rtt-missing',
  'failure-domain/isolation',
  'failure-domain/low-goal',
  'lb/external-devices',
  'lb/outside-clients',
  'security/cert-renewal',
];

function countProblems(design: Topology): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  const expectedNotes = [
    ...usualNotes,
    ...(design.cluster.environment === 'aws' ? ['network/ip-invalid'] : []),
  ];
  for (const { rule } of runDiagnostics(indexTopology(design))) {
    if (!expectedNotes.includes(rule)) counts.set(rule, (counts.get(rule) ?? 0) + 1);
  }
  return counts;
}

describe('changes of topology', () => {
  it.each(templates)('add no problem to $id, nor do two in a row', ({ id, build }) => {
    const worse: string[] = [];
    // The template's own problems are allowed, because a second change can undo the first.
    const own = countProblems(build());
    const checkAllLayerChanges = (design: Topology, path: string, more: number): void => {
      const before = countProblems(design);
      for (const change of layerChanges(indexTopology(design), usedIds(design))) {
        const after = run(design, change.command);
        const name = `${path} > ${change.id}`;
        for (const [rule, count] of countProblems(after)) {
          if (count > Math.max(before.get(rule) ?? 0, own.get(rule) ?? 0))
            worse.push(`${name}: ${rule}`);
        }
        if (more > 0) checkAllLayerChanges(after, name, more - 1);
      }
    };
    checkAllLayerChanges(build(), id, 1);
    expect(worse).toEqual([]);
  });
});
