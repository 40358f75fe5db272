import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { printMarkdown } from '../../report/blocks/print-markdown.ts';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { buildBundle } from '../bundle.ts';
import { buildSite } from '../../design/site/site.ts';
import { howTestedSection } from './how-tested-section.ts';

function howTestedText(builder: TopologyBuilder): string {
  const index = indexTopology(builder.build());
  return printMarkdown(howTestedSection(index, buildSite(index)), 'en').trim();
}

describe('tested versions in the README', () => {
  it('include the versions that the lab builds', () => {
    const pinned = (tool: string, module: string): string => {
      const place = new URL(`../../../e2e/lab/tools/${tool}/go.mod`, import.meta.url);
      const [, version] =
        new RegExp(`^require ${module} v(\\S+)$`, 'm').exec(readFileSync(place, 'utf8')) ?? [];
      if (version === undefined) throw new Error(`${tool} pins no ${module}`);
      return version;
    };
    const text = howTestedText(topology().controlPlanes(2).externalEtcd(3));
    const kubernetes = pinned('kubernetes', 'k8s.io/kubernetes');
    expect(text).toContain(`kubeadm ${kubernetes}, kube-apiserver ${kubernetes}.`);
    expect(text).toContain(`${pinned('etcd', 'go.etcd.io/etcd/server/v3')}, kubeadm`);
  });

  it('include only programs that the bundle uses', () => {
    const pair = howTestedText(topology().stacked(3).loadBalancers(2).vip('10.0.0.100'));
    expect(pair).toContain('HAProxy 2.6.12');
    expect(pair).toContain('keepalived 2.2.7');
    expect(pair).not.toContain('NGINX');
    const single = howTestedText(topology().stacked(1));
    expect(single).not.toContain('keepalived');
    expect(single).toMatch(/kube-apiserver 1\.\d+/);
  });

  it('mention what runs only at a provider or in a container', () => {
    expect(howTestedText(topology().stacked(3).cloudLoadBalancer())).toContain(
      'cloud load balancer',
    );
    expect(howTestedText(topology().stacked(3).kubeVip('10.0.0.100'))).toContain('kube-vip');
    expect(howTestedText(topology().stacked(3))).not.toMatch(/kube-vip|cloud/);
  });

  it('say which parts of this design never ran', () => {
    const design = topology().stacked(3).loadBalancers(2).vip('10.0.0.100');
    expect(
      howTestedText(design.cluster({ kubernetesVersion: '1.35.2', podNetwork: 'cilium' })),
    ).toContain(
      'not been tested in the lab with the following parts of your design: Kubernetes 1.35, Cilium.',
    );
  });

  it('count no installation from the README as one by setup.sh', () => {
    const design = topology().stacked(3).loadBalancers(2, { software: 'nginx' }).vip('10.0.0.100');
    expect(howTestedText(design)).toMatch(/not been tested in the lab with .*NGINX/);
  });

  it('are in the README, except for an empty design', () => {
    const readme = (builder: TopologyBuilder): string =>
      buildBundle(builder.build(), { language: 'zh' }).files.find(
        ({ path }) => path === 'README.md',
      )?.content ?? '';
    expect(readme(topology().stacked(3))).toContain('已验证的内容');
    expect(readme(topology())).not.toContain('已验证的内容');
  });
});
