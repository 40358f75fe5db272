import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { oneLineChangeText } from '../../report/diff-report.ts';
import { describeDiff } from '../../design/diff/describe-diff.ts';
import { isEmptyDiff } from '../../design/diff/diff-topologies.ts';
import { buildBundle } from '../../bundle/bundle.ts';
import { isConfig, type GivenConfig } from '../configs/read-configs.ts';
import { renderMessage } from '../../design/model/message.ts';
import { templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { compareRunning } from './compare-running.ts';

function hostConfigFilesOf(design: Topology): GivenConfig[] {
  return buildBundle(design, { language: 'en' })
    .files.filter(({ path }) => path.startsWith('hosts/'))
    .map(({ path, content }) => ({ file: path.replace('hosts/', 'running/'), text: content }))
    .filter((file) => isConfig(file));
}

async function describeDifferences(
  design: Topology,
  files: readonly GivenConfig[],
): Promise<string[]> {
  const result = await compareRunning(design, files);
  if (!result.ok) throw new Error(renderMessage(result.message, 'en'));
  const items = describeDiff(result.diff, result.planned, result.running);
  expect(items.length === 0).toBe(isEmptyDiff(result.diff));
  expect(items.length === 0).toBe(result.differences.length === 0);
  return items.map((item) => `${item.change} ${renderMessage(oneLineChangeText(item), 'en')}`);
}

const pair = topology().zones(2).stacked(3).loadBalancers(2).vip('10.0.0.100').build();

describe('a running cluster and its design', () => {
  it.each(templates.map((template) => [template.id, template] as const))(
    'are the same after the files of %s are installed',
    async (_id, template) => {
      const design = template.build();
      expect(await describeDifferences(design, hostConfigFilesOf(design))).toEqual([]);
    },
  );

  it('differ in what somebody changed on a host', async () => {
    const files = hostConfigFilesOf(pair).map(({ file, text }) => ({
      file,
      text: /lb-1.*haproxy\.cfg$/.test(file)
        ? text.replace(/^.*server master-3 .*\n/m, '')
        : text.replace(/virtual_router_id \d+/, 'virtual_router_id 77'),
    }));
    const found = (await describeDifferences(pair, files)).join('\n');
    expect(found).toContain('77');
    expect(found).toMatch(/removed.*lb-1.*master-3/);
  });

  it('do not differ in a Kubernetes version that the running files omit', async () => {
    const design = { ...pair, cluster: { ...pair.cluster, kubernetesVersion: '1.34.9' } };
    const files = hostConfigFilesOf(design).map(({ file, text }) => ({
      file,
      // Only a file with another difference is imported.
      text: text.replace(/^kubernetesVersion:.*\n/m, '').replace('10.244.0.0', '10.245.0.0'),
    }));
    const result = await compareRunning(design, files);
    expect(result).toMatchObject({
      planned: { cluster: { kubernetesVersion: '1.34.9' } },
      running: { cluster: { kubernetesVersion: '1.34.9', podSubnets: ['10.245.0.0/16'] } },
    });
  });

  it('differ in a Kubernetes version that the running files state', async () => {
    const files = hostConfigFilesOf(pair).map(({ file, text }) => ({
      file,
      text: text.replace(/^kubernetesVersion:.*/m, 'kubernetesVersion: v1.33.5'),
    }));
    expect((await describeDifferences(pair, files)).join('\n')).toContain('1.33.5');
  });

  it('are not compared if the bundle has no such file', async () => {
    const design = topology().stacked(3).kubeVip('10.0.0.100').build();
    const other = hostConfigFilesOf(pair).filter(({ file }) => file.endsWith('haproxy.cfg'));
    await expect(describeDifferences(design, other)).rejects.toThrow(/^Nothing was compared/);
  });

  it('are compared only where files were collected', async () => {
    const some = hostConfigFilesOf(pair).filter(({ file }) => /lb-2.*haproxy/.test(file));
    expect(await describeDifferences(pair, some)).toEqual([]);
    const result = await compareRunning(pair, some);
    expect(result.ok && result.notCompared.map(({ host }) => host).toSorted()).toEqual([
      'lb-1',
      'lb-2',
      'master-1',
      'master-2',
      'master-3',
    ]);
  });
});
