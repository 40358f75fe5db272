import { describe, expect, it } from 'vitest';
import { haproxyFile, importFiles, keepalivedFile } from '../../testing/imports/imported.ts';
import { shownResource, shownState, threeOf } from '../../testing/imports/terraform-state.ts';
import { applyFix } from '../../verdict/diagnostics/fix.ts';
import { checkDesign } from '../../verdict/diagnostics/run.ts';
import { questionOf } from '../../verdict/unknown/questions.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';

const azure = shownState(
  ...threeOf('azurerm_linux_virtual_machine.master', () => ({})),
  shownResource('azurerm_lb', { id: 'lb', frontend_ip_configuration: [{ subnet_id: 'subnet' }] }),
  shownResource('azurerm_lb_rule', { loadbalancer_id: 'lb', frontend_port: 6443 }),
);

describe.each<[string, string, Record<string, string>]>([
  [
    'lb/script-user',
    'check-user',
    { 'keepalived.conf': keepalivedFile({ script: '"pidof haproxy"\n  user watch' }) },
  ],
  [
    'lb/vip-bind',
    'nonlocal-bind',
    {
      'keepalived.conf': keepalivedFile(),
      'haproxy.cfg': haproxyFile({ bind: '10.0.0.100:6443' }),
    },
  ],
  [
    'lb/node-proxy-port',
    'master-access',
    { 'haproxy.cfg': haproxyFile({ bind: '127.0.0.1:8443' }) },
  ],
  ['lb/hairpin', 'master-access', { 'cluster.json': azure }],
])('%s after an import', (rule, fact, files) => {
  const open = (design: Topology) => {
    const { diagnostics, unknown } = checkDesign(indexTopology(design));
    return {
      isWrong: diagnostics.some((each) => each.rule === rule && each.severity !== 'info'),
      asked: unknown.filter((each) => each.fact === fact),
    };
  };

  it('is one question, which each answer settles', async () => {
    const { topology } = await importFiles(files);
    const before = open(topology);
    expect(before).toMatchObject({ isWrong: false, asked: [{ problem: { rule } }] });
    const after = before.asked
      .flatMap((each) => questionOf(indexTopology(topology), each)?.answers ?? [])
      .map((answer) => open(applyFix(topology, answer) ?? topology));
    expect(after).toEqual([
      { isWrong: false, asked: [] },
      { isWrong: true, asked: [] },
    ]);
  });
});
