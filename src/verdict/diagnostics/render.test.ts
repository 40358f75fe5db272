import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderDiagnostic } from './render.ts';
import { runDiagnostics } from './run.ts';

const [diagnostic] = runDiagnostics(
  indexTopology(
    topology()
      .stacked(3)
      .loadBalancers(2)
      .vip('10.0.0.100', { name: '{id} <b>', virtualRouterId: 300 })
      .build(),
  ),
);

describe('renderDiagnostic', () => {
  it('fills the texts of the rule in the requested language', () => {
    expect(renderDiagnostic(diagnostic!, 'en')).toMatchObject({
      title: 'Virtual router ID out of range',
      message:
        '“{id} <b>” has virtual router ID 300, which is outside the valid range of 1 to 255, so no host will hold the VIP.',
    });
    expect(renderDiagnostic(diagnostic!, 'zh')).toMatchObject({
      title: '虚拟路由器 ID 超出范围',
      remediation: '选择 1 到 255 之间、同一网络中没有其他 VRRP 组使用的 ID。',
    });
  });

  it('shows the ids of a problem without texts', () => {
    expect(renderDiagnostic({ ...diagnostic!, rule: 'future/rule' }, 'en')).toEqual({
      title: 'future/rule',
      message: 'range',
      rationale: '',
      remediation: '',
      references: [],
    });
  });
});
